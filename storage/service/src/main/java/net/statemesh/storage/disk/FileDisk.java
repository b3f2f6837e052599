// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.block.store.Disk;
import net.statemesh.block.store.DiskException;
import net.statemesh.block.store.Geometry;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Parts;

/** Stores the files of a replica in one folder. This class is not thread-safe. */
final class FileDisk implements Disk, AutoCloseable {
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final List<String> NAMES = List.of("locations", "journal", "label", "data", "seals");

    @FunctionalInterface
    private interface Access {
        long to(FileChannel file) throws IOException;
    }

    private final Path folder;
    private final Map<Integer, FileChannel> direct = new HashMap<>();
    private final Map<Integer, FileChannel> open = new HashMap<>();
    private ByteBuffer staging = ByteBuffer.allocate(0);

    FileDisk(Path folder) {
        this.folder = folder;
    }

    @Override
    public byte[] read(int file, long offset, int length) {
        ByteBuffer into = ByteBuffer.allocate(length);
        long read = 0;
        while (into.hasRemaining() && read >= 0) {
            read = use(file, channel -> channel.read(into, offset + into.position()));
        }
        return into.array();
    }

    @Override
    public void write(int file, long offset, byte[] bytes, int from, int length) {
        // Data that is synced immediately gains nothing from the page cache.
        boolean isDirect =
                (file == JOURNAL || length == GEOMETRY.extentBytes()) && (offset | length) % GEOMETRY.blockBytes() == 0;
        use(file, cached -> {
            FileChannel channel = isDirect
                    ? direct.computeIfAbsent(file, _ -> openDirect(file).orElse(cached))
                    : cached;
            int done = 0;
            while (done < length) {
                ByteBuffer part = staging(length - done);
                done += channel.write(
                        part.put(bytes, from + done, part.remaining()).flip(), offset + done);
            }
            return done;
        });
    }

    /**
     * Returns a reused, aligned buffer of at most one extent. The JDK would allocate one per direct write, which costs
     * more than the write.
     */
    private ByteBuffer staging(int wantedBytes) {
        int bytes = Math.min(wantedBytes, GEOMETRY.extentBytes());
        if (staging.capacity() < bytes) {
            staging = Arena.ofAuto()
                    .allocate(Math.min(2L * bytes, GEOMETRY.extentBytes()), GEOMETRY.blockBytes())
                    .asByteBuffer();
        }
        return staging.clear().limit(bytes);
    }

    @Override
    public void sync(int file) {
        use(file, channel -> {
            channel.force(false);
            return 0;
        });
    }

    @Override
    public long length(int file) {
        return use(file, FileChannel::size);
    }

    @Override
    public void discard(int file, long offset, int length) {
        Libc.punchHole(path(file), offset, length);
    }

    @Override
    public void delete(int file) {
        try (FileChannel _ = open.remove(file)) {
            if (Files.deleteIfExists(path(file))) {
                AtomicFile.sync(folder);
            }
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Closes the files. Later calls reopen them. */
    @Override
    public void close() {
        try (Parts all = new Parts()) {
            open.values().forEach(all::keep);
            direct.values().forEach(all::keep);
            open.clear();
            direct.clear();
        }
    }

    void destroy() throws IOException {
        close();
        if (Files.isDirectory(folder)) {
            // Delete these first, so that the remains never look like a complete replica.
            delete(JOURNAL);
            delete(LABEL);
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }

    private long use(int file, Access access) {
        try {
            FileChannel channel = open.get(file);
            if (channel == null) {
                AtomicFile.makeFolder(folder);
                channel = FileChannel.open(
                        path(file), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                open.put(file, channel);
                AtomicFile.sync(folder);
            }
            return access.to(channel);
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Returns empty if the file system does not support direct I/O with this block size. */
    private Optional<FileChannel> openDirect(int file) {
        try {
            // Reflection avoids javac's warning about jdk.unsupported, which cannot be suppressed.
            OpenOption uncached = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return Files.getFileStore(folder).getBlockSize() > GEOMETRY.blockBytes()
                    ? Optional.empty()
                    : Optional.of(FileChannel.open(path(file), StandardOpenOption.WRITE, uncached));
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException _) {
            return Optional.empty();
        }
    }

    private DiskException failure(int file, IOException cause) {
        return new DiskException("its disk fails: " + path(file).getFileName() + ": " + cause.getMessage(), cause);
    }

    private Path path(int file) {
        return folder.resolve(file < FIRST_MAP ? NAMES.get(file - LOCATIONS) : "map-" + (file - FIRST_MAP));
    }
}
