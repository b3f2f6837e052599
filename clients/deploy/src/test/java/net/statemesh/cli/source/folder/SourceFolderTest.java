// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFolderTest {
    @TempDir
    Path top;

    @Test
    void leavesOutSecretsHistoryAndWhatIgnoreFilesName() throws IOException {
        write(
                ".git/config",
                ".env",
                "api/.env",
                ".env.local",
                ".env.production",
                "node_modules/a/a.js",
                "a.log",
                "api/keep.log",
                "docs/a.md",
                "docs/index.md",
                "notes.txt",
                "a.js");
        Files.writeString(top.resolve(".gitignore"), "*.log\r\n!.env\r\n");
        Files.writeString(top.resolve("api/.gitignore"), "!keep.log");
        Files.writeString(top.resolve(".dockerignore"), "docs\n!docs/index.md\n**/.*ignore");
        Files.writeString(top.resolve(".statemeshignore"), "notes.txt\n!.env.production");
        assertThat(kept(top)).containsExactly(".env.production", "a.js", "api/keep.log", "docs/index.md");
    }

    @Test
    void aSubfolderHeedsTheIgnoreFilesOfItsRepository() throws IOException {
        write(".git/HEAD", "apps/shop/key.pem", "apps/shop/local.json", "apps/shop/a.js");
        Files.writeString(top.resolve(".gitignore"), "*.pem\n/apps/shop/local.json\n/a.js");
        assertThat(kept(top.resolve("apps/shop"))).containsExactly("a.js");
    }

    @Test
    void whatIsCommittedIsMeantButForSecrets() throws IOException {
        write("dist/a.js", ".env");
        Files.writeString(top.resolve(".gitignore"), "dist");
        assertThat(new SourceFolder(top, true).kept().paths()).containsExactly(".gitignore", "dist/a.js");
    }

    @Test
    void readsAndCopiesNothingThroughALinkThatLeadsOutside(@TempDir Path outside, @TempDir Path copy)
            throws IOException {
        Files.createSymbolicLink(top.resolve("Procfile"), Files.writeString(outside.resolve("secret"), "hush"));
        Files.createSymbolicLink(top.resolve("all"), outside);
        SourceFolder folder = new SourceFolder(top, false);
        assertThat(folder.kept().reader().apply("Procfile")).isEmpty();
        assertThat(folder.top().reader().apply("all/secret")).isEmpty();
        folder.copyTo(copy);
        assertThat(copy.resolve("Procfile")).isSymbolicLink();
        assertThat(copy.resolve("all")).isSymbolicLink();
    }

    @Test
    void leavesOutWhatGitDoes() throws Exception {
        List<String> folders = List.of("", "a/", "a/b/", "b/", "b/a/c/", "c d/");
        for (String folder : folders) {
            write(folder + "x.js", folder + "y.txt", folder + "[x]", folder + "ab");
        }
        List<String> parts = List.of("a", "b", "c", "*", "**", "*.js", "?.txt", "[ab]", "[!x].*", "\\[x]", "a*", "c d");
        git("init", "--quiet");
        Random random = new Random(19);
        Supplier<String> pattern = () -> (random.nextInt(3) == 0 ? "!" : "")
                + (random.nextInt(4) == 0 ? "/" : "")
                + random.ints(1 + random.nextInt(3), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(Collectors.joining("/"))
                + List.of("", "", "/", " ").get(random.nextInt(4));
        for (int round = 0; round < 60; round++) {
            String patterns = Stream.generate(pattern).limit(5).collect(Collectors.joining("\n"));
            String below = pattern.get();
            Files.writeString(top.resolve(".gitignore"), patterns);
            Files.writeString(top.resolve("a/.gitignore"), below);
            assertThat(kept(top))
                    .as("%s%nin a: %s", patterns, below)
                    .containsExactlyInAnyOrderElementsOf(
                            git("ls-files", "--others", "--exclude-per-directory=.gitignore"));
        }
    }

    private List<String> git(String... arguments) throws Exception {
        return SystemProgram.of(Stream.concat(Stream.of("git", "-C", top.toString()), Stream.of(arguments))
                        .toList())
                .run()
                .output()
                .lines()
                .toList();
    }

    private static Set<String> kept(Path folder) {
        return new SourceFolder(folder, false).kept().paths();
    }

    private void write(String... paths) throws IOException {
        for (String path : paths) {
            Files.createDirectories(top.resolve(path).getParent());
            Files.writeString(top.resolve(path), "");
        }
    }
}
