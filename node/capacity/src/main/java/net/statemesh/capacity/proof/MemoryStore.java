// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Holds chunks outside the Java heap. */
final class MemoryStore implements Store {
    private static final ValueLayout.OfLong WORD = ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN);

    private final Arena arena = Arena.ofShared();
    private final NavigableMap<Long, MemorySegment> segments = new TreeMap<>();
    private long size;

    @Override
    public long growTo(long bytes) {
        long start = size;
        segments.put(start, arena.allocate(bytes - start, Long.BYTES));
        size = bytes;
        return start;
    }

    @Override
    public void write(long position, long[] words) {
        MemorySegment.copy(words, 0, from(position), WORD, 0, words.length);
    }

    @Override
    public byte read(long position) {
        return from(position).get(ValueLayout.JAVA_BYTE, 0);
    }

    private MemorySegment from(long position) {
        Map.Entry<Long, MemorySegment> segment = Objects.requireNonNull(segments.floorEntry(position));
        return segment.getValue().asSlice(position - segment.getKey());
    }

    @Override
    public void close() {
        arena.close();
    }
}
