// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.cache;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.LruCache;
import net.statemesh.files.store.DamagedBlockException;
import org.jspecify.annotations.Nullable;

/**
 * Returns plain blocks from memory, from the disk cache or from the bucket. Concurrent reads of one block share a
 * request.
 */
public final class BlockCache {
    private static final int MAX_PREFETCHES = 16;
    private static final int MAX_DOWNLOADS = 20;
    private static final int MAX_DISK_READS = 4;
    private static final int ENTRY_BYTES = 150;

    /** Where an immutable block comes from. */
    public interface Source {
        /** Returns 16 bytes that identify the content. */
        Bytes id();

        /** Returns the block in the encrypted form that the disk cache keeps. */
        byte[] fetch() throws IOException;

        /** May overwrite {@code sealed}. The result starts with the block's content, and can be longer. */
        byte[] open(byte[] sealed) throws DamagedBlockException;
    }

    private final LruCache<Bytes, byte[]> memory;
    private final long memoryBytes;
    private final Map<Bytes, CompletableFuture<byte[]>> loading = new HashMap<>();
    private final DiskCache disk;
    private final Transfers transfers;

    /** Separate from the downloads, so that cached reads continue while those hang. */
    private final TransferLimit diskReads = new TransferLimit(MAX_DISK_READS);

    private final TransferLimit downloads = new TransferLimit(MAX_DOWNLOADS);

    public BlockCache(long memoryBytes, DiskCache disk, Transfers transfers) {
        this.memoryBytes = memoryBytes;
        this.disk = disk;
        this.transfers = transfers;
        memory = new LruCache<>(memoryBytes);
    }

    /** Returns how far one reader may read ahead without evicting its own blocks. */
    public long maxReadAheadBytes() {
        return Math.min(memoryBytes / 4, (long) MAX_PREFETCHES * Block.MAX_BYTES);
    }

    /** Fails as {@link Transfers#await} does. */
    public byte[] get(Source source) {
        return transfers.await(load(source));
    }

    /** Does nothing while many blocks are already loading. */
    public void prefetch(Source source) {
        prefetchAll(List.of(source));
    }

    /** Like {@link #prefetch}, for a few blocks that share a request. It loads all of them or none. */
    public synchronized void prefetchAll(List<? extends Source> sources) {
        if (loading.size() + sources.size() <= MAX_PREFETCHES) {
            for (Source source : sources) {
                var _ = load(source);
            }
        }
    }

    /** Returns whether a block is in memory, where this counts as a use, or is being loaded. */
    public synchronized boolean has(Bytes id) {
        return memory.get(id) != null || loading.containsKey(id);
    }

    /** Frees the memory of a block that is unlikely to be read again soon. */
    public synchronized void release(Bytes id) {
        memory.remove(id);
    }

    /** Puts a newly uploaded block into the disk cache. */
    public void keep(Bytes id, byte[] sealed) {
        disk.put(id, sealed);
    }

    private synchronized CompletableFuture<byte[]> load(Source source) {
        Bytes id = source.id();
        byte[] plain = memory.get(id);
        if (plain != null) {
            return CompletableFuture.completedFuture(plain);
        }
        CompletableFuture<byte[]> shared = loading.get(id);
        if (shared == null) {
            // The result is published only after the bookkeeping, so a retry never joins a load that has already
            // failed.
            shared = transfers.start(() -> fetch(source)).whenComplete((loaded, _) -> finish(id, loaded));
            if (!shared.isDone()) {
                loading.put(id, shared);
            }
        }
        return shared;
    }

    private synchronized void finish(Bytes id, byte @Nullable [] plain) {
        loading.remove(id);
        if (plain != null) {
            memory.put(id, plain, ENTRY_BYTES + plain.length);
        }
    }

    private byte[] fetch(Source source) throws IOException {
        Optional<byte[]> cached = diskReads.run(() -> readFromDisk(source));
        return cached.isPresent() ? cached.get() : downloads.run(() -> download(source));
    }

    private Optional<byte[]> readFromDisk(Source source) {
        Optional<byte[]> sealed = disk.get(source.id());
        try {
            return sealed.isEmpty() ? sealed : Optional.of(open(source, sealed.get()));
        } catch (DamagedBlockException _) {
            return Optional.empty(); // The block in the bucket replaces it.
        }
    }

    private byte[] download(Source source) throws IOException {
        byte[] sealed = source.fetch();
        disk.put(source.id(), sealed);
        return open(source, sealed);
    }

    private byte[] open(Source source, byte[] sealed) throws DamagedBlockException {
        transfers.prepareCryptography(sealed.length);
        return source.open(sealed);
    }
}
