// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedExecutableTest {
    @ParameterizedTest
    @CsvSource({"containerd, true", "java, false"})
    void serverIsDueOnceItsNewExecutableExists(String name, boolean isDue, @TempDir Path folder) throws IOException {
        Path file = Files.copy(Path.of("/bin/sh"), folder.resolve(name));
        Process process = new ProcessBuilder(file.toString()).start();
        try {
            assertThat(ReplacedExecutable.isRunBy(process.pid())).isFalse();
            Files.delete(file);
            assertThat(ReplacedExecutable.isRunBy(process.pid())).isFalse();
            Files.copy(Path.of("/bin/sh"), file);
            assertThat(ReplacedExecutable.isRunBy(process.pid())).isEqualTo(isDue);
        } finally {
            process.destroyForcibly();
        }
    }
}
