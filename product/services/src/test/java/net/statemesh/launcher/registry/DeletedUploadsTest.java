// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletedUploadsTest {
    @Test
    void openUploadIsFreedOnlyOnceItIsDeleted(@TempDir Path root) throws Exception {
        Path data = Files.createDirectories(root.resolve("_uploads/1")).resolve("data");
        DeletedUploads uploads = new DeletedUploads(ProcessHandle.current()::pid);
        try (RandomAccessFile writer = new RandomAccessFile(data.toFile(), "rw")) {
            writer.write(new byte[100]);
            new DeletedUploads(() -> 0L).take();
            uploads.take();
            assertThat(writer.length()).isEqualTo(100);

            Files.delete(data);
            uploads.take();

            assertThat(writer.length()).isZero();
        }
    }
}
