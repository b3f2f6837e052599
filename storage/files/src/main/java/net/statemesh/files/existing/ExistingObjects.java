// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.existing;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import net.statemesh.files.cache.BlockCache;
import net.statemesh.files.cache.DiskCache;
import net.statemesh.files.cache.ReadAhead;
import net.statemesh.files.cache.Transfers;
import net.statemesh.files.fuse.Operations;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Quota;
import net.statemesh.files.store.DamagedBlockException;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.Sealer;
import net.statemesh.s3.S3Failure;

/** Serves the objects of a bucket as read-only files that belong to root and that everyone may read. */
public final class ExistingObjects implements Operations {
    private static final int PAGE = 64;
    private static final int PRECONDITION_FAILED = 412;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final long VERSION_CHECK_SECONDS = 5;
    private static final Duration KERNEL_CACHE_TIME = Duration.ofSeconds(5);

    private final ObjectStore store;
    private final Transfers transfers;
    private final ObjectTree tree;
    private final KnownNodes nodes;
    private final BlockCache cache;
    private final Map<Long, ReadAhead> readers = new ConcurrentHashMap<>();

    /** Encrypts the disk cache. The key is never stored, so the next daemon starts with an empty cache. */
    private final Sealer sealer = new Sealer(Bytes.random(Sealer.KEY_BYTES));

    public ExistingObjects(ObjectStore store, Path stateFolder, DiskCache disk, Duration timeout, long heapBytes)
            throws IOException {
        this.store = store;
        transfers = new Transfers(timeout);
        tree = new ObjectTree(store, transfers, heapBytes / 4);
        nodes = new KnownNodes(stateFolder);
        cache = new BlockCache(heapBytes / 8, disk, transfers);
    }

    @Override
    public long cacheDeadline() {
        return System.nanoTime() + KERNEL_CACHE_TIME.toNanos();
    }

    @Override
    public Inode attributes(long inode) {
        return describe(nodes.get(inode));
    }

    @Override
    public Inode lookup(long parent, Bytes name) {
        return remember(tree.lookup(nodes.get(parent), name).orElseThrow(Errno.ENOENT::exception));
    }

    @Override
    public List<Listed> list(long inode, long after) {
        return tree.list(nodes.get(inode), after > DirectoryEntry.START).tailMap(after, false).entrySet().stream()
                .limit(PAGE)
                .map(child -> {
                    Inode described = remember(child.getValue());
                    return new Listed(
                            new DirectoryEntry(child.getValue().name(), described.id(), described.type()),
                            child.getKey(),
                            described);
                })
                .toList();
    }

    @Override
    public boolean open(long inode, long handle, boolean forWriting) {
        if (forWriting) {
            throw Errno.EROFS.exception();
        }
        requireReadable(nodes.get(inode));
        nodes.open(handle, inode);
        return true;
    }

    /**
     * Detects a replaced object. The kernel looks the name up again if {@code open} fails with ESTALE, but not if a
     * read does.
     */
    private void requireReadable(ObjectTree.Node node) {
        if (node.size() > Block.MAX_BYTES) {
            // Cached blocks stay readable while the bucket is unreachable.
            var _ = transfers.await(transfers
                    .start(() -> {
                        try {
                            return download(node, 0, 1).length;
                        } catch (IOException _) {
                            return 0;
                        }
                    })
                    .completeOnTimeout(0, VERSION_CHECK_SECONDS, TimeUnit.SECONDS));
        } else if (node.size() > 0) {
            var _ = cache.get(new Range(node, 0));
        }
    }

    private byte[] download(ObjectTree.Node node, long start, int length) throws IOException {
        byte[] plain;
        try {
            plain = store.get(node.key(), start, length, node.etag().isEmpty() ? null : node.etag())
                    .orElse(new byte[0]);
        } catch (S3Failure e) {
            if (e.status() != PRECONDITION_FAILED && e.status() != RANGE_NOT_SATISFIABLE) {
                throw e;
            }
            plain = new byte[0];
        }
        if (plain.length != length) {
            tree.forget(node);
            throw Errno.ESTALE.because("the object " + node.key() + " was replaced or deleted");
        }
        return plain;
    }

    @Override
    public int read(long inode, long handle, long offset, MemorySegment target) {
        ObjectTree.Node node = nodes.ofHandle(handle);
        long end = Math.min(node.size(), offset + target.byteSize());
        long ahead = readers.computeIfAbsent(handle, _ -> new ReadAhead()).onRead(offset, cache.maxReadAheadBytes());
        for (long start = Extent.slotStart(offset);
                start < node.size() && start <= Extent.slotStart(offset) + ahead;
                start += Block.MAX_BYTES) {
            cache.prefetch(new Range(node, start));
        }
        for (long position = offset; position < end; ) {
            long start = Extent.slotStart(position);
            int length = (int) (Math.min(end, start + Block.MAX_BYTES) - position);
            MemorySegment.copy(
                    cache.get(new Range(node, start)),
                    (int) (position - start),
                    target,
                    ValueLayout.JAVA_BYTE,
                    position - offset,
                    length);
            position += length;
        }
        return (int) Math.max(0, end - offset);
    }

    @Override
    public void release(long inode, long handle) {
        readers.remove(handle);
        nodes.release(handle);
    }

    @Override
    public Usage usage() {
        return new Usage(0, 0, Quota.NONE);
    }

    private Inode remember(ObjectTree.Node node) {
        nodes.add(node);
        return describe(node);
    }

    /** A link count of 1 tells find(1) that the number of subdirectories is unknown. */
    private static Inode describe(ObjectTree.Node node) {
        String above =
                node.key().substring(0, node.key().lastIndexOf('/', node.key().length() - 2) + 1);
        return Inode.create(
                        node.inode(),
                        node.isDirectory() ? Inode.DIRECTORY | 0555 : Inode.REGULAR | 0444,
                        0,
                        0,
                        0,
                        0,
                        Bytes.EMPTY,
                        node.modifiedNanos())
                .withLinks(1, new ObjectTree.Node(above, 0, 0, "").inode())
                .withContent(node.size(), node.size());
    }

    /** One slot of one version of an object. In the disk cache, a random salt precedes it. */
    private final class Range implements BlockCache.Source {
        private final ObjectTree.Node node;
        private final long start;

        Range(ObjectTree.Node node, long start) {
            this.node = node;
            this.start = start;
        }

        @Override
        public Bytes id() {
            return new Bytes(ByteBuffer.allocate(Sealer.ID_BYTES)
                    .putLong(node.inode())
                    .putLong(start)
                    .array());
        }

        @Override
        public byte[] fetch() throws IOException {
            int length = (int) Math.min(Block.MAX_BYTES, node.size() - start);
            return sealer.sealSalted(id().hex(), download(node, start, length));
        }

        @Override
        public byte[] open(byte[] sealed) throws DamagedBlockException {
            return sealer.openSalted(id().hex(), sealed)
                    .orElseThrow(() -> new DamagedBlockException("a cached block is damaged"));
        }
    }
}
