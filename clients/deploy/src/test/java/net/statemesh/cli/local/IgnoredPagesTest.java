// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.operation.DeployListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IgnoredPagesTest {
    @TempDir
    Path top;

    @ParameterizedTest
    @ValueSource(strings = {".gitignore", ".statemeshignore", ".dockerignore", ".git/info/exclude"})
    void ignoredFilesAndLinksToThemStayPrivate(String ignoreFile) throws IOException {
        write("index.html", "dump.sql", "private/key.pem", "target/page.html");
        Files.createSymbolicLink(top.resolve("latest.sql"), Path.of("dump.sql"));
        Files.createSymbolicLink(top.resolve("key.txt"), Path.of("private/key.pem"));
        ignore(ignoreFile, "dump.sql\nprivate");

        assertThat(sentToTheZone(top)).containsExactly("index.html", "target", "target/page.html");
        assertThat(LocalFolder.of(top).files().withheld())
                .containsExactly("dump.sql", "key.txt", "latest.sql", "private");
    }

    @Test
    void packingSkipsWhatIsIgnored(@TempDir Path outside) throws IOException {
        write("index.html");
        Files.createSymbolicLink(top.resolve("backups"), outside);
        LocalFolder folder = LocalFolder.of(top);
        assertThatThrownBy(() -> new FolderBuild(folder, request(folder)).preview("site", DeployListener.SILENT))
                .hasMessageContaining("links out of the folder");

        ignore(".gitignore", "backups");
        assertThat(new FolderBuild(folder, request(folder))
                        .preview("site", DeployListener.SILENT)
                        .image())
                .isEqualTo("site");
    }

    @ParameterizedTest
    @CsvSource({".gitignore,dist", ".gitignore,/dist/", ".gitignore,dist/*", ".gitignore,dist/**", "dist/.gitignore,*"})
    void aNamedBuildFolderIsServed(String ignoreFile, String pattern) throws IOException {
        write(".git/HEAD", "dist/index.html", "dist/js/app.js", "dist/dump.sql");
        ignore(ignoreFile, pattern + "\n*.sql");

        assertThat(sentToTheZone(top.resolve("dist"))).containsExactly("index.html", "js", "js/app.js");
    }

    @Test
    void anIgnoredIndexIsRefusedUntilItIsIncluded() throws IOException {
        write("index.html", "dump.sql");
        ignore(".gitignore", "*");
        assertThatThrownBy(() -> sentToTheZone(top)).hasMessageContaining("An ignore file excludes the index.html");

        ignore(".statemeshignore", "!index.html");
        assertThat(sentToTheZone(top)).containsExactly("index.html");
    }

    private static List<String> sentToTheZone(Path path) {
        LocalFolder folder = LocalFolder.of(path);
        return folder.archive(request(folder)).entries().stream()
                .map(entry -> entry.path().substring(SourceArchive.FOLDER.length() + 1))
                .toList();
    }

    private static BuildRequest request(LocalFolder folder) {
        return new BuildRequest("default", "site", folder, BuildSettings.DEFAULT, null);
    }

    private void ignore(String file, String patterns) throws IOException {
        write(file);
        Files.writeString(top.resolve(file), patterns);
    }

    private void write(String... paths) throws IOException {
        for (String path : paths) {
            Files.createDirectories(top.resolve(path).getParent());
            Files.createFile(top.resolve(path));
        }
    }
}
