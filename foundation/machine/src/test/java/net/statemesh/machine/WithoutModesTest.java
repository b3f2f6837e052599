// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A zip file system has no Unix owners or modes and cannot open folders, as on Windows. */
class WithoutModesTest {
    @Test
    void privateFileIsWritten(@TempDir Path folder) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", true))) {
            Path file = zip.getPath("/home/login/kubeconfig");

            AtomicFile.write(file, "token".getBytes(UTF_8), AtomicFile.OWNER_ONLY);

            assertThat(OperatingSystem.hasModes(file)).isFalse();
            assertThat(Files.readString(file)).isEqualTo("token");
        }
    }
}
