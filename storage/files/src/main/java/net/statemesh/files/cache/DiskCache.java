// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.cache;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.LruCache;
import net.statemesh.machine.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypted blocks on a local disk, one file each, with the least recently used ones removed first. The reader
 * authenticates each block, so the files need no sync, and a full or broken disk only causes misses.
 */
public final class DiskCache {
    private static final Logger LOG = LoggerFactory.getLogger(DiskCache.class);
    private static final Pattern NAME = Pattern.compile("\\p{XDigit}{32}");

    private static final int DISK_BLOCK_BYTES = 4096;
    private static final long MAX_FILES = 200_000;

    /** {@link Files#write} would make a system call for every 8 KiB. Each thread keeps a native buffer of this size. */
    private static final int WRITE_BYTES = 256 << 10;

    private final Path folder;
    private final long maxBytes;
    private final LruCache<Bytes, Boolean> index;

    public DiskCache(Path folder, long maxBytes) {
        this.folder = folder;
        this.maxBytes = maxBytes;
        index = new LruCache<>(maxBytes, this::deleteFile);
        try {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(
                    folder, file -> NAME.matcher(file.getFileName().toString()).matches())) {
                for (Path file : files) {
                    add(new Bytes(HexFormat.of().parseHex(file.getFileName().toString())), Files.size(file));
                }
            }
        } catch (IOException e) {
            LOG.warn("The disk cache in {} cannot be used: {}", folder, e.toString());
        }
    }

    public Optional<byte[]> get(Bytes id) {
        try {
            return contains(id) ? Optional.of(Files.readAllBytes(folder.resolve(id.hex()))) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public void put(Bytes id, byte[] sealed) {
        if (weightOf(sealed.length) > maxBytes) {
            return;
        }
        add(id, sealed.length);
        try (OutputStream file = Files.newOutputStream(folder.resolve(id.hex()))) {
            for (int from = 0; from < sealed.length; from += WRITE_BYTES) {
                file.write(sealed, from, Math.min(WRITE_BYTES, sealed.length - from));
            }
        } catch (IOException e) {
            LOG.debug("A block was not cached.", e);
            deleteFile(id);
        }
        if (!contains(id)) {
            deleteFile(id); // It was evicted while it was being written.
        }
    }

    private synchronized boolean contains(Bytes id) {
        return index.get(id) != null;
    }

    private synchronized void add(Bytes id, long sizeBytes) {
        index.put(id, true, weightOf(sizeBytes));
    }

    /** Counts whole disk blocks, and enough for each file to bound the index in memory. */
    private long weightOf(long sizeBytes) {
        return Math.max(Math.ceilDiv(sizeBytes + 1, DISK_BLOCK_BYTES) * DISK_BLOCK_BYTES, maxBytes / MAX_FILES);
    }

    private void deleteFile(Bytes id) {
        try {
            Files.deleteIfExists(folder.resolve(id.hex()));
        } catch (IOException e) {
            LOG.debug("A cached block was not removed.", e);
        }
    }
}
