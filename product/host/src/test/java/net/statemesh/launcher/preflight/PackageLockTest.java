// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageLockTest {
    @TempDir
    Path folder;

    @Test
    void whoeverHoldsTheLockIsNamedOnceAndWaitedFor() throws IOException {
        Path file = folder.resolve("lock-frontend");
        List<Path> files = List.of(folder.resolve("missing"), file);
        List<String> told = new ArrayList<>();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            PackageLock.await(files, told::add);
            assertThat(told).isEmpty();

            FileLock lock = channel.lock();
            PackageLock.await(files, text -> {
                told.add(text);
                release(lock);
            });
        }
        assertThat(told)
                .singleElement()
                .asString()
                .contains("(pid " + ProcessHandle.current().pid() + ")");
    }

    private static void release(FileLock lock) {
        try {
            lock.release();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
