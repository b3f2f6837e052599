// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.files.cache.BlockCache;
import net.statemesh.files.cache.ReadAhead;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.LruCache;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.DamagedBlockException;

/** Reads the committed content of files. */
final class FileReader {
    private static final int MAX_TRACKED_FILES = 1024;

    private final Metadata metadata;
    private final Blocks blocks;
    private final BlockCache cache;
    private final LruCache<Long, ReadAhead> readers = new LruCache<>(MAX_TRACKED_FILES);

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
        long next = Extent.slotStart(offset) + Block.MAX_BYTES;
        List<Extent> ahead =
                metadata.cache().extents(inode, next, next + readerOf(inode).onRead(offset, cache.maxReadAheadBytes()));
        Stream.concat(extents.stream(), ahead.stream())
                .map(Extent::block)
                .filter(block -> block != null && block.staged() == null)
                .forEach(block -> cache.prefetch(new Stored(blocks, requireNonNull(block))));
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

    private byte[] contentOf(Block block) {
        try {
            return block.staged() == null ? cache.get(new Stored(blocks, block)) : blocks.read(block);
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

    private record Stored(Blocks blocks, Block block) implements BlockCache.Source {
        @Override
        public Bytes id() {
            return block.id();
        }

        @Override
        public byte[] fetch() throws IOException {
            return blocks.fetch(block);
        }

        @Override
        public byte[] open(byte[] sealed) throws DamagedBlockException {
            return blocks.open(block, sealed);
        }
    }
}
