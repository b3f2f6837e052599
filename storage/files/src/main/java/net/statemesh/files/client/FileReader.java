// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import net.statemesh.files.cache.BlockCache;
import net.statemesh.files.cache.ReadAhead;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.LruCache;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.Pack;

/** Reads the committed content of files. */
final class FileReader {
    private static final int MAX_TRACKED_FILES = 1024;

    /** After this many slots in a row of one file, its window may grow by the factor. */
    private static final int LONE_READER_SLOTS = 8;

    private static final int LONE_READER_FACTOR = 2;

    private final Metadata metadata;
    private final Blocks blocks;
    private final BlockCache cache;
    private final LruCache<Long, ReadAhead> readers = new LruCache<>(MAX_TRACKED_FILES);
    private long lastSequentialInode;
    private long slotsInARow;

    FileReader(Metadata metadata, Blocks blocks, BlockCache cache) {
        this.metadata = metadata;
        this.blocks = blocks;
        this.cache = cache;
    }

    /** Fills the whole target, with zeros for holes and beyond the end of the file. */
    void read(long inode, long offset, MemorySegment target) {
        try {
            copy(inode, offset, target);
        } catch (ErrnoException e) {
            if (e.errno() != Errno.ESTALE) {
                throw e;
            }
            // The cached extents may be older than a compaction whose source objects have since been collected.
            metadata.cache().dropContent(inode);
            try {
                copy(inode, offset, target);
            } catch (ErrnoException again) {
                throw Errno.EIO.because(again.detail());
            }
        }
    }

    private void copy(long inode, long offset, MemorySegment target) {
        List<Extent> extents = metadata.extents(inode, offset, offset + target.byteSize());
        missing(extents).forEach(run -> cache.prefetchAll(run.sources()));
        long windowBytes = readerOf(inode).onRead(offset, LONE_READER_FACTOR * cache.maxReadAheadBytes());
        if (windowBytes > 0) {
            long slot = Extent.slotStart(offset);
            releaseBehind(inode, slot);
            readAhead(inode, slot + Block.MAX_BYTES, limitWindow(inode, windowBytes));
        }
        for (Extent extent : extents) {
            Block block = extent.block();
            if (block == null) {
                target.asSlice(extent.start() - offset, extent.length()).fill((byte) 0);
            } else {
                MemorySegment.copy(
                        contentOf(block), extent.skip(), target, ValueLayout.JAVA_BYTE, extent.start() - offset, (int)
                                extent.length());
            }
        }
    }

    /** Only a file that is the only one being read in order keeps more than its usual share of the cache. */
    private synchronized long limitWindow(long inode, long windowBytes) {
        slotsInARow = inode == lastSequentialInode ? slotsInARow + 1 : 1;
        lastSequentialInode = inode;
        return slotsInARow > LONE_READER_SLOTS ? windowBytes : Math.min(windowBytes, cache.maxReadAheadBytes());
    }

    /** In a large window, a run that may continue beyond its end waits until the window has moved on. */
    private void readAhead(long inode, long from, long windowBytes) {
        List<Extent> ahead = metadata.cache().extents(inode, from, from + windowBytes);
        for (BlockRun run : missing(ahead)) {
            boolean mayGrow = ahead.getLast().end() == from + windowBytes && run.mayContinueAfter(ahead.getLast());
            if (!mayGrow || windowBytes < 2L * Pack.TARGET_BYTES) {
                cache.prefetchAll(run.sources());
            }
        }
    }

    /** The kernel has the pages that were read. The previous slot stays, because reads arrive slightly out of order. */
    private void releaseBehind(long inode, long slot) {
        for (Extent extent : metadata.cache().extents(inode, slot - 2L * Block.MAX_BYTES, slot - Block.MAX_BYTES)) {
            Block block = extent.block();
            if (block != null) {
                cache.release(block.id());
            }
        }
    }

    private List<BlockRun> missing(List<Extent> extents) {
        return BlockRun.group(blocks, extents, block -> !cache.has(block.id()));
    }

    private byte[] contentOf(Block block) {
        try {
            return block.staged() == null ? cache.get(BlockRun.alone(blocks, block)) : blocks.read(block);
        } catch (IOException e) {
            throw Errno.EIO.because(String.valueOf(e.getMessage()));
        }
    }

    private synchronized ReadAhead readerOf(long inode) {
        ReadAhead reader = readers.get(inode);
        if (reader == null) {
            reader = new ReadAhead();
            readers.put(inode, reader, 1);
        }
        return reader;
    }
}
