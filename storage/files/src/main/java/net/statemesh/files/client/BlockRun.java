// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.files.cache.BlockCache;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Extent;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.DamagedBlockException;
import net.statemesh.files.store.Pack;

/**
 * Adjacent blocks of one object, which share one range request. The first block that is not in the disk cache sends it.
 * If it fails, the retry and the other blocks send their own requests.
 */
final class BlockRun {
    private static final int MAX_BLOCKS = Pack.TARGET_BYTES / Block.MAX_BYTES;

    private final Blocks blocks;
    private final List<Block> members = new ArrayList<>();
    private boolean isRequested;
    private byte[] range = new byte[0];

    private BlockRun(Blocks blocks, Block first) {
        this.blocks = blocks;
        members.add(first);
    }

    static BlockCache.Source alone(Blocks blocks, Block block) {
        return new BlockRun(blocks, block).sources().getFirst();
    }

    /** Returns the wanted blocks that are stored in objects, each one once and in the order of the extents. */
    static List<BlockRun> group(Blocks blocks, List<Extent> extents, Predicate<Block> isWanted) {
        List<BlockRun> runs = new ArrayList<>();
        Set<Bytes> seen = new HashSet<>();
        for (Extent extent : extents) {
            Block block = extent.block();
            if (block != null && block.object() != null && seen.add(block.id()) && isWanted.test(block)) {
                if (!runs.isEmpty() && runs.getLast().accepts(block)) {
                    runs.getLast().members.add(block);
                } else {
                    runs.add(new BlockRun(blocks, block));
                }
            }
        }
        return runs;
    }

    /** Returns whether this run ends with the extent, and has space for another block. */
    boolean mayContinueAfter(Extent extent) {
        return members.size() < MAX_BLOCKS && members.getLast().equals(extent.block());
    }

    List<BlockCache.Source> sources() {
        return members.stream().<BlockCache.Source>map(Member::new).toList();
    }

    private boolean accepts(Block next) {
        return members.size() < MAX_BLOCKS
                && Objects.equals(members.getLast().object(), next.object())
                && next.offset() == end();
    }

    private int end() {
        return members.getLast().offset() + members.getLast().storedBytes();
    }

    /** The result is too short if the request has failed. */
    private synchronized byte[] range() throws IOException {
        if (!isRequested && members.size() > 1) {
            isRequested = true;
            Block first = members.getFirst();
            range = blocks.fetch(new Block(first.id(), end() - first.offset(), first.object(), first.offset(), null));
        }
        return range;
    }

    private final class Member implements BlockCache.Source {
        private final Block block;

        Member(Block block) {
            this.block = block;
        }

        @Override
        public Bytes id() {
            return block.id();
        }

        @Override
        public byte[] fetch() throws IOException {
            byte[] shared = range();
            int from = block.offset() - members.getFirst().offset();
            int to = from + block.storedBytes();
            return to <= shared.length ? Arrays.copyOfRange(shared, from, to) : blocks.fetch(block);
        }

        @Override
        public byte[] open(byte[] sealed) throws DamagedBlockException {
            return blocks.openInPlace(block, sealed);
        }
    }
}
