// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import net.statemesh.machine.AtomicFile;

/** Memory that outlives the process: what a killed daemon has stored in it, the next one reads. */
public final class MappedFile {
    private MappedFile() {}

    /** A new file is filled with zeros, because a hole would fault when its file system is full. */
    public static MemorySegment open(Path file, int bytes, Arena arena) throws IOException {
        if (Files.notExists(file)) {
            AtomicFile.write(file, new byte[bytes], AtomicFile.OWNER_ONLY);
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena);
        }
    }
}
