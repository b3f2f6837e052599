// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads {@code audit.log} and its rotated predecessors {@code audit-*.log}, from a position that survives rotation. */
record AuditLogReader(Path log) {
    private static final int MAX_BATCH_BYTES = 4 << 20;

    /** A place in the file with this inode. */
    record Position(long inode, long offset) {
        static final Position NONE = new Position(0, 0);
    }

    /** Whole lines, and the position after them. */
    record Batch(List<String> lines, Position next) {}

    /**
     * Starts at the current file if the position's file is gone. The position is unchanged if there is nothing to read.
     */
    Batch read(Position from) throws IOException {
        if (Files.notExists(log)) {
            return new Batch(List.of(), from);
        }
        if (inode(log) == from.inode) {
            return read(log, from);
        }
        List<Path> files = files();
        for (int i = 0; i < files.size() - 1; i++) {
            if (inode(files.get(i)) == from.inode) {
                Batch rest = read(files.get(i), from);
                return rest.next.equals(from) ? new Batch(List.of(), new Position(inode(files.get(i + 1)), 0)) : rest;
            }
        }
        return read(log, new Position(inode(log), 0));
    }

    private static Batch read(Path file, Position from) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            if (inode(file) != from.inode) {
                return new Batch(List.of(), from); // It has just been rotated.
            }
            long start = channel.size() < from.offset ? 0 : from.offset;
            byte[] bytes = Channels.newInputStream(channel.position(start))
                    .readNBytes((int) Math.min(channel.size() - start, MAX_BATCH_BYTES));
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            // A line that fills a whole batch is skipped, because it would block the trail for ever.
            int consumed = end == 0 && bytes.length == MAX_BATCH_BYTES ? bytes.length : end;
            return new Batch(
                    new String(bytes, 0, end, UTF_8).lines().toList(), new Position(from.inode, start + consumed));
        }
    }

    /** Oldest first: the name of a rotated file has its time, and sorts before {@code audit.log}. */
    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(log.resolveSibling(""))) {
            return all.filter(file -> file.getFileName().toString().matches("audit(-.*)?\\.log"))
                    .sorted()
                    .toList();
        }
    }

    private static long inode(Path file) throws IOException {
        return (Long) Files.getAttribute(file, "unix:ino");
    }
}
