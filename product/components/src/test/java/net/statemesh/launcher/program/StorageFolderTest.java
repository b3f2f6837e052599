// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.daemon.Daemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageFolderTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void folderOfAWokenNodeIsCreatedAgainAfterItsDeletion(@TempDir Path root) throws IOException {
        Path folder = root.resolve("storage");
        Daemon loop = NodeProgram.keepStorageFolder(folder, new AtomicBoolean(true));
        try {
            await().atMost(LIMIT).until(() -> Files.isDirectory(folder));

            Files.delete(folder);

            await().atMost(LIMIT).until(() -> Files.isDirectory(folder));
        } finally {
            loop.closeAndWait();
        }
    }
}
