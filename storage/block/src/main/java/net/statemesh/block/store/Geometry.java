// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

/**
 * The units of a volume. Simulations use small ones.
 *
 * @param blockBytes the unit of encryption and atomic writes
 * @param extentBlocks the unit of allocation, comparison and repair
 * @param journalBytes the journal size that triggers a checkpoint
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

    /** The count includes {@code block}. */
    public int blocksLeftInExtent(long block) {
        return extentBlocks - (int) (block % extentBlocks);
    }
}
