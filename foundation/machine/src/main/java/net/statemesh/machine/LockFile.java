// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Takes exclusive locks on files. A lock lasts until it is closed or its process exits. */
public final class LockFile {
    /**
     * The locks of this process, by inode. A locked file must not be opened again, because closing any of its
     * descriptors releases the lock. The map also keeps the garbage collector from closing a channel.
     */
    private static final Map<Object, FileChannel> HELD = new HashMap<>();

    private LockFile() {}

    /**
     * Creates the file if it is missing, and locks it without waiting.
     *
     * @throws E from {@code busy}, if this process or another one holds the lock
     */
    public static synchronized <E extends Exception> Closeable take(
            Path file, Supplier<E> busy, FileAttribute<?>... attributes) throws IOException, E {
        HELD.values().removeIf(held -> !held.isOpen());
        if (Files.exists(file) && HELD.containsKey(inode(file))) {
            throw busy.get();
        }
        FileChannel channel =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), attributes);
        try {
            if (channel.tryLock() == null) {
                throw busy.get();
            }
            HELD.put(inode(file), channel);
            return channel;
        } catch (Exception e) {
            channel.close();
            throw e;
        }
    }

    private static Object inode(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
