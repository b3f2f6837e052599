// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import net.statemesh.machine.FileTree;
import net.statemesh.node.trace.Segment.Coverage;

/** Bounds the log. When it is full, the project with the most records loses its oldest ones. */
final class Retention {
    static final Duration MAX_AGE = Duration.ofDays(14);
    private static final int MAX_SEGMENTS = 1024;
    private static final int BLOCK_BYTES = 4096;

    private Retention() {}

    /** Trims the log to nine tenths of its limit, and returns the bytes that may be added before the next call. */
    static long trim(Path log, Path current, long nowMillis, long maxBytes) throws IOException {
        removeSegments(log, current, nowMillis);
        Map<String, Deque<Path>> files = new HashMap<>();
        Map<String, Long> sizes = new HashMap<>();
        for (Path segment : FileTree.entries(log).stream().sorted().toList()) {
            for (Path file : FileTree.entries(segment)) {
                if (file.toString().endsWith(Segment.RECORDS)) {
                    files.computeIfAbsent(Segment.projectOf(file), _ -> new ArrayDeque<>())
                            .add(file);
                    sizes.merge(Segment.projectOf(file), sizeOnDisk(file), Long::sum);
                }
            }
        }
        long total = sizes.values().stream().mapToLong(Long::longValue).sum();
        while (total > maxBytes / 10 * 9) {
            String largest = Collections.max(sizes.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            Path oldest = Objects.requireNonNull(files.get(largest)).remove();
            long bytes = sizeOnDisk(oldest);
            Files.write(oldest.resolveSibling(largest + Segment.DISCARDED), new byte[0]);
            Files.delete(oldest);
            sizes.merge(largest, -bytes, Long::sum);
            total -= bytes;
        }
        return maxBytes - total;
    }

    /** Of too many segments the shortest go, so that a service that keeps restarting does not erase the history. */
    private static void removeSegments(Path log, Path current, long nowMillis) throws IOException {
        Map<Path, Long> lengths = new HashMap<>();
        for (Path segment : FileTree.entries(log)) {
            long modified = Files.getLastModifiedTime(segment).toMillis();
            Segment.Period period =
                    Coverage.read(segment).map(Coverage::period).orElse(new Segment.Period(modified, modified));
            if (period.toMillis() < nowMillis - MAX_AGE.toMillis()) {
                FileTree.remove(segment);
            } else if (!segment.equals(current)) {
                lengths.put(segment, period.toMillis() - period.fromMillis());
            }
        }
        while (lengths.size() >= MAX_SEGMENTS) {
            Path shortest = Collections.min(lengths.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            FileTree.remove(shortest);
            lengths.remove(shortest);
        }
    }

    private static long sizeOnDisk(Path file) throws IOException {
        return Math.ceilDiv(Files.size(file), BLOCK_BYTES) * BLOCK_BYTES;
    }
}
