// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that starts commands, and the class that starts a zone's processes, agree on when an AOT cache is used. */
class CachesTest {
    @TempDir
    Path root;

    @Test
    void cacheIsUsedOnlyOnTheProcessorThatMadeIt() throws Exception {
        makeProduct();
        assertThat(commands()).noneMatch(command -> command.contains("AOTCache"));

        String processor = bash("-c", ". src/main/product/bin/caches.sh; read_processor; echo \"$processor\"");
        Files.writeString(root.resolve("aot/processor"), processor);
        assertThat(commands()).allMatch(command -> command.contains("AOTCache"));

        Files.writeString(root.resolve("aot/processor"), processor.strip() + " avx1024\n");
        assertThat(commands()).noneMatch(command -> command.contains("AOTCache"));
    }

    @Test
    void roleWithoutACacheSharesThatOfAnotherRole() throws Exception {
        makeProduct();
        Files.createFile(root.resolve("aot/controllers.aot"));
        Files.createFile(root.resolve("aot/tower.aot"));
        Files.writeString(
                root.resolve("aot/processor"),
                bash("-c", ". src/main/product/bin/caches.sh; read_processor; echo \"$processor\""));

        assertThat(new Product(root, root, "").command("billing", root.resolve("config")))
                .contains("-XX:AOTCache=" + root.resolve("aot/controllers.aot"), "-XX:ArchiveRelocationMode=0");
        assertThat(new Product(root, root, "").command("supervisor", root.resolve("config")))
                .contains("-XX:AOTCache=" + root.resolve("aot/tower.aot"), "-XX:ArchiveRelocationMode=0");
    }

    private void makeProduct() throws IOException {
        Path bin = Files.createDirectory(root.resolve("bin"));
        for (String script : List.of("statemesh", "caches.sh")) {
            Files.copy(Path.of("src/main/product/bin", script), bin.resolve(script));
        }
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$@\"\n"),
                PosixFilePermissions.fromString("rwx------"));
        Files.writeString(root.resolve("complete"), root + "\n");
        Files.writeString(root.resolve("classpath"), "none\n");
        Files.createFile(Files.createDirectory(root.resolve("aot")).resolve("cli.aot"));
    }

    private List<String> commands() throws Exception {
        return List.of(
                bash(root.resolve("bin/statemesh").toString(), "apps"),
                String.join(" ", new Product(root, root, "").command("cli", root.resolve("config"))));
    }

    private static String bash(String first, String second) throws Exception {
        return SystemProgram.of(List.of("bash", first, second)).run().output();
    }
}
