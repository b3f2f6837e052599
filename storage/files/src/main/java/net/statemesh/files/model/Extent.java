// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import org.jspecify.annotations.Nullable;

/**
 * A range of a file. An extent with a block lies within one <em>slot</em>, an aligned range of {@link Block#MAX_BYTES}.
 *
 * @param block null for a hole
 * @param skip where the range starts in the block's plain content
 */
public record Extent(long start, long end, @Nullable Block block, int skip) {
    /** One pebibyte. */
    public static final long MAX_FILE_BYTES = 1L << 50;

    public static Extent hole(long start, long end) {
        return new Extent(start, end, null, 0);
    }

    public static long slotStart(long offset) {
        return offset - offset % Block.MAX_BYTES;
    }

    public long length() {
        return end - start;
    }

    /** Returns the part within a range that overlaps this extent. */
    public Extent clip(long from, long to) {
        long first = Math.max(start, from);
        return new Extent(first, Math.min(end, to), block, block == null ? 0 : skip + (int) (first - start));
    }

    /** Returns how many bytes of data this extent holds in the metadata. */
    public int stagedBytes() {
        return block == null || block.staged() == null ? 0 : block.storedBytes();
    }
}
