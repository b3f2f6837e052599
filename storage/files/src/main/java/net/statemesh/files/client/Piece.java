// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Extent;

/**
 * Buffered bytes of a file within one slot. It changes only under its {@link WriteBuffer}'s lock, and never after it is
 * frozen.
 */
final class Piece {
    private static final int OVERHEAD_BYTES = 200;

    final long start;
    byte[] data = new byte[0];
    int length;
    boolean isFrozen;

    Piece(long start) {
        this.start = start;
    }

    long end() {
        return start + length;
    }

    long weight() {
        return OVERHEAD_BYTES + (long) data.length;
    }

    /** The bytes must start within this piece or at its end, and end in its slot. */
    void put(long offset, MemorySegment bytes) {
        int at = (int) (offset - start);
        int needed = at + (int) bytes.byteSize();
        if (needed > data.length) {
            int room = (int) (Extent.slotStart(start) + Block.MAX_BYTES - start);
            data = Arrays.copyOf(data, Math.min(room, Math.max(needed, 4 * data.length)));
        }
        MemorySegment.copy(bytes, ValueLayout.JAVA_BYTE, 0, data, at, (int) bytes.byteSize());
        length = Math.max(length, needed);
    }
}
