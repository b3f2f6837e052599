// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"rw, 5000000, false", "r, 5000000, true", "rw, 4000000, true"})
    void layerIsRemovedOnlyIfItIsStillWrittenAfterItsCommit(String mode, int bytes, boolean stays, @TempDir Path root)
            throws Exception {
        Path upload = Files.write(root.resolve("upload"), new byte[bytes]);
        Path layer = Files.createDirectories(root.resolve("blobs/sha256/ab/" + "ab".repeat(32)))
                .resolve("data");
        try (RandomAccessFile request = new RandomAccessFile(upload.toFile(), mode)) {
            Files.move(upload, layer);

            new DeletedUploads(ProcessHandle.current()::pid).take();

            assertThat(Files.exists(layer)).isEqualTo(stays);
            assertThat(request.length()).isEqualTo(stays ? bytes : 0);
        }
    }
}
