// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {
    @Test
    void aRefusedAttemptInTheSameProcessDoesNotReleaseTheLock(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path file = folder.resolve("lock");
        Path alias = Files.createSymbolicLink(folder.resolve("alias"), file);
        try (Closeable _ = take(file)) {
            assertThatThrownBy(() -> take(alias)).hasMessage("busy");
            assertThat(takeInAnotherProcess(file)).contains("busy");
        }
        assertThat(takeInAnotherProcess(file)).contains("taken");
    }

    @Test
    void aReleasedLockCanBeTakenAgainAndKeepsItsMode(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("lock");
        LockFile.take(file, IOException::new, PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY))
                .close();

        try (Closeable _ = take(file)) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(AtomicFile.OWNER_ONLY);
        }
    }

    private static Closeable take(Path file) throws IOException {
        return LockFile.take(file, () -> new IOException("busy"));
    }

    private static String takeInAnotherProcess(Path file) throws IOException, InterruptedException {
        return SystemProgram.of(new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        file.toString()))
                .run()
                .output();
    }

    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) {
            try (Closeable _ = take(Path.of(arguments[0]))) {
                System.out.println("taken");
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
