// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.logs;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads one log file entry by entry. An incomplete last entry is buffered until the rest is written. */
final class LogFile implements AutoCloseable {
    /** Exceeds containerd's longest entry, which is a header and 16 KiB of text. */
    private static final int MAX_ENTRY_BYTES = 64 << 10;

    private final @Nullable Object key;
    private final RandomAccessFile file;
    private final long endBytes;
    private final byte[] buffer = new byte[MAX_ENTRY_BYTES];
    private int from;
    private int to;

    private LogFile(@Nullable Object key, RandomAccessFile file, long endBytes) {
        this.key = key;
        this.file = file;
        this.endBytes = endBytes;
    }

    static LogFile open(Path path) throws IOException {
        Object key = key(path);
        return new LogFile(key, new RandomAccessFile(path.toFile(), "r"), Long.MAX_VALUE);
    }

    /** Opens the file only up to its current size, so that a tail has an exact length and a slow reader finishes. */
    static LogFile openSnapshot(Path path) throws IOException {
        Object key = key(path);
        long endBytes = Files.size(path);
        return new LogFile(key, new RandomAccessFile(path.toFile(), "r"), endBytes);
    }

    /** Seeks to the last {@code count} lines, and returns how many of them the file lacks. */
    long seekTail(long count) throws IOException {
        LogTail.Start start = LogTail.find(file, Math.min(endBytes, file.length()), count);
        file.seek(start.offset());
        return start.missing();
    }

    /** Returns the next entry, or empty at the current end of the file. Malformed lines are skipped. */
    Optional<LogLine> next() throws IOException {
        while (true) {
            int end = lineEnd();
            if (end < 0) {
                if (!fill()) {
                    return Optional.empty();
                }
                continue;
            }
            Optional<LogLine> line = LogLine.parse(buffer, from, end - from);
            from = end + 1;
            if (line.isPresent()) {
                return line;
            }
        }
    }

    /** Returns whether the path refers to this file, which rotation renames. */
    boolean isAt(Path path) throws IOException {
        return Objects.equals(key, key(path));
    }

    private int lineEnd() {
        for (int i = from; i < to; i++) {
            if (buffer[i] == '\n') {
                return i;
            }
        }
        return -1;
    }

    private boolean fill() throws IOException {
        if (from > 0) {
            System.arraycopy(buffer, from, buffer, 0, to - from);
            to -= from;
            from = 0;
        } else if (to == buffer.length) {
            to = 0;
        }
        int read = file.read(buffer, to, Math.clamp(endBytes - file.getFilePointer(), 0, buffer.length - to));
        to += Math.max(0, read);
        return read > 0;
    }

    private static @Nullable Object key(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
