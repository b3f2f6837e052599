// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;

/** A backup in a file or in a bucket. */
public record BackupSource(String location, Opener opener) {
    /** Opens the encrypted content. */
    @FunctionalInterface
    public interface Opener {
        ReadableByteChannel open() throws IOException;
    }

    public static BackupSource of(Path file) {
        return new BackupSource(file.toString(), () -> FileChannel.open(file));
    }
}
