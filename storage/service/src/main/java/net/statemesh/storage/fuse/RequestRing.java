// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.fuse;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Holds the requests that await a reply, in memory that outlives the process. The kernel hands out each request only
 * once, so the next process takes them from here. The memory starts with a table of the requests' offsets, and the rest
 * is a ring buffer. This class is not thread-safe.
 */
final class RequestRing {
    static final int MAX_REQUESTS = 32;
    static final int MAX_WRITE_BYTES = 1 << 20;
    static final int BYTES = 9 << 20;

    /** The kernel refuses to read into less space than the largest write and its headers need. */
    private static final int MAX_REQUEST_BYTES = MAX_WRITE_BYTES + 4_096;

    private static final int TABLE_BYTES = MAX_REQUESTS * Integer.BYTES;

    /**
     * The place of one request. Its table entry is 0 when it is free, and is negated once the request has taken effect.
     */
    final class Entry {
        private final int index;
        private final int start;

        private Entry(int index, int start) {
            this.index = index;
            this.start = start;
        }

        /** The request begins with its length, which is 0 until the kernel has written it. */
        ByteBuffer bytes() {
            return memory.slice(start, MAX_REQUEST_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        }

        /**
         * Keeps the next process from repeating the change. Call it before the reply, after which the kernel may send a
         * newer write to the same blocks.
         */
        void markApplied() {
            setTable(index, -start);
        }

        boolean isApplied() {
            return table(index) < 0;
        }

        void release() {
            setTable(index, 0);
            entries.remove(this);
        }

        private int end() {
            return start + Math.ceilDiv(memory.getInt(start), Long.BYTES) * Long.BYTES;
        }
    }

    private final ByteBuffer memory;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private boolean isRecovering;

    RequestRing(ByteBuffer memory) {
        this.memory = memory.order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Returns the requests that an earlier process left. Call it once, first. No new request is accepted until they are
     * released.
     */
    List<Entry> recover() {
        for (int index = 0; index < MAX_REQUESTS; index++) {
            int start = Math.abs(table(index));
            if (start != 0 && memory.getInt(start) != 0) {
                entries.add(new Entry(index, start));
            } else {
                setTable(index, 0);
            }
        }
        isRecovering = true;
        return List.copyOf(entries);
    }

    /**
     * Reserves the place for the next request, or returns empty while the ring is full. The previous entry must be
     * filled or released.
     */
    Optional<Entry> reserve() {
        isRecovering &= !entries.isEmpty();
        int start = isRecovering || entries.size() == MAX_REQUESTS ? 0 : nextStart();
        if (start == 0) {
            return Optional.empty();
        }
        int index = IntStream.range(0, MAX_REQUESTS)
                .filter(each -> table(each) == 0)
                .findFirst()
                .orElseThrow();
        memory.putInt(start, 0);
        setTable(index, start);
        entries.add(new Entry(index, start));
        return Optional.of(entries.getLast());
    }

    /** Returns 0 if there is no space. */
    private int nextStart() {
        if (entries.isEmpty()) {
            return TABLE_BYTES;
        }
        int oldest = entries.getFirst().start;
        int next = entries.getLast().end();
        if (next > oldest) {
            if (next + MAX_REQUEST_BYTES <= memory.capacity()) {
                return next;
            }
            next = TABLE_BYTES;
        }
        return next + MAX_REQUEST_BYTES <= oldest ? next : 0;
    }

    private int table(int index) {
        return memory.getInt(index * Integer.BYTES);
    }

    /** The process can be killed between any two stores, so the compiler must keep their order. */
    private void setTable(int index, int value) {
        VarHandle.storeStoreFence();
        memory.putInt(index * Integer.BYTES, value);
    }
}
