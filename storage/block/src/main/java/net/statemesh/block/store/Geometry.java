// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

/**
 * The sizes that a volume is cut into. Simulations take small ones.
 *
 * @param blockBytes what is sealed, and written as a whole or not at all
 * @param extentBlocks what is given room, shared with snapshots, compared and rebuilt
 * @param journalBytes after so much the journal begins anew
 */
public record Geometry(int blockBytes, int extentBlocks, int journalBytes) {
    public static final Geometry STANDARD = new Geometry(4096, 256, 32 << 20);

    public int extentBytes() {
        return blockBytes * extentBlocks;
    }

    public int extentOf(long block) {
        return Math.toIntExact(block / extentBlocks);
    }

    public long firstBlockOf(int extent) {
        return (long) extent * extentBlocks;
    }

    public int extentsIn(long bytes) {
        return Math.toIntExact(Math.ceilDiv(bytes, extentBytes()));
    }

    /** From this block on, itself included. */
    public int blocksLeftInExtent(long block) {
        return extentBlocks - (int) (block % extentBlocks);
    }
}
