// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.cache;

import net.statemesh.files.model.Block;

/**
 * Detects sequential reads of one file. The window doubles with each slot (an aligned MiB) that is read in order, and
 * closes after a seek.
 */
public final class ReadAhead {
    private long slot = -1;
    private long windowBytes;

    /** Returns how many bytes after the slot of this offset should be loaded now. */
    public synchronized long onRead(long offset, long maxBytes) {
        long current = offset / Block.MAX_BYTES;
        // The kernel's concurrent reads arrive slightly out of order.
        if (current == slot || current == slot - 1) {
            return 0;
        }
        windowBytes = current == slot + 1 && current > 0
                ? Math.min(maxBytes, Math.max(2L * Block.MAX_BYTES, 2 * windowBytes))
                : 0;
        slot = current;
        return windowBytes;
    }
}
