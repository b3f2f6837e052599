// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import net.statemesh.files.cache.BlockCache;
import net.statemesh.files.cache.DiskCache;
import net.statemesh.files.cache.TransferLimit;
import net.statemesh.files.cache.Transfers;
import net.statemesh.files.fuse.KernelCache;
import net.statemesh.files.fuse.Operations;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.RangeLock;
import net.statemesh.files.model.Request;
import net.statemesh.files.store.Blocks;
import org.jspecify.annotations.Nullable;

/** A mount of a file system that other nodes may have mounted too. It offers close-to-open consistency. */
public final class SharedFileSystem implements Operations, AutoCloseable {
    /**
     * The local resources of a mount.
     *
     * @param handleFile keeps the open files for the next daemon
     * @param heapBytes the memory of the process, from which the limits of the buffers are derived
     */
    public record Resources(Path handleFile, DiskCache disk, KernelCache kernel, long heapBytes) {}

    private final ServiceLink link;
    private final Metadata metadata;
    private final Handles handles;
    private final Invalidator invalidator;
    private final FileReader reader;
    private final WriteBack writes;
    private final FileLocks locks;
    private final Duration timeout;

    /**
     * By handle, the action that marks the file's pages as current at the release. The kernel drops them some time
     * after the response to OPEN, so until then every other OPEN must drop them too.
     */
    private final Map<Long, Runnable> pageConfirmations = new ConcurrentHashMap<>();

    public SharedFileSystem(ServiceLink.Settings service, Blocks blocks, Resources local) throws IOException {
        timeout = service.timeout();
        link = new ServiceLink(service);
        metadata = new Metadata(link, new MetadataCache(local.heapBytes() / 8));
        handles = new Handles(local.handleFile());
        invalidator = new Invalidator(local.kernel());
        Transfers transfers = new Transfers(timeout);
        BlockCache cache = new BlockCache(local.heapBytes() / 8, local.disk(), transfers);
        reader = new FileReader(metadata, blocks, cache);
        writes = new WriteBack(
                new Committer(link, blocks, cache, transfers, new TransferLimit(Committer.MAX_UPLOADS)),
                handles,
                local.heapBytes() / 6,
                timeout,
                this::forgetContent);
        locks = new FileLocks(metadata, handles, writes, invalidator);
    }

    /**
     * Returns once the session has started or resumed. Each failed attempt, also of later reconnections, goes to
     * {@code onFailure}.
     */
    public void connect(Consumer<IOException> onFailure) throws InterruptedException {
        link.start(new Events(), onFailure);
        link.leases.awaitFirst();
    }

    @Override
    public long cacheDeadline() {
        return link.leases.cacheDeadline();
    }

    /** The buffer is read first: what leaves it meanwhile is then already in the committed attributes. */
    @Override
    public Inode attributes(long inode) {
        WriteBuffer buffer = writes.of(inode);
        WriteBuffer.Summary buffered = buffer == null ? null : buffer.summary();
        Inode committed = metadata.inode(inode);
        if (buffered == null || buffered.bytes() == 0) {
            return committed;
        }
        long size = Math.max(committed.size(), buffered.end());
        return committed
                .withContent(size, Math.min(size, committed.usedBytes() + buffered.bytes()))
                .writtenAt(buffered.modifiedNanos());
    }

    @Override
    public Inode lookup(long parent, Bytes name) {
        DirectoryEntry entry = metadata.entry(parent, name);
        if (!entry.exists()) {
            throw Errno.ENOENT.exception();
        }
        invalidator.onLookup(entry.inode());
        return attributes(entry.inode());
    }

    @Override
    public List<Listed> list(long inode, long after) {
        return metadata.entries(inode, after).stream()
                .map(entry -> new Listed(
                        entry,
                        DirectoryEntry.positionOf(entry.name()),
                        metadata.cache().inode(entry.inode()) == null ? null : attributes(entry.inode())))
                .toList();
    }

    @Override
    public long change(long call, Request request) {
        return link.change(call, request, admit(0)).result();
    }

    @Override
    public void setAttributes(long handle, Request.SetAttributes request) {
        changeContent(request.inode(), handle, request);
    }

    @Override
    public void allocate(long inode, long handle, @Nullable Extent hole, long size) {
        if (hole != null || size > attributes(inode).size()) {
            changeContent(
                    inode, handle, new Request.Write(inode, hole == null ? List.of() : List.of(hole), size, now()));
        }
    }

    private void changeContent(long inode, long handle, Request request) {
        long generation = admit(handle);
        writes.sync(inode);
        long result;
        do {
            result = link.change(request, generation).result();
        } while (result == Message.REPEAT);
    }

    @Override
    public void requireCurrentPath() {
        if (link.leases.isDegraded()) {
            link.leases.awaitCurrent(timeout);
            throw Errno.ESTALE.exception();
        }
    }

    @Override
    public boolean open(long inode, long handle, boolean forWriting) {
        invalidator.requireCurrentName(inode);
        metadata.inode(inode);
        handles.open(handle, inode, forWriting);
        if (metadata.cache().arePagesCurrent(inode)) {
            return true;
        }
        pageConfirmations.put(handle, metadata.cache().beforeDroppingPages(inode));
        // A notification misses an inode whose lookup is still in flight, so the kernel may have an old size.
        invalidator.dropAttributes(inode);
        return false;
    }

    @Override
    public int read(long inode, long handle, long offset, MemorySegment target) {
        if (handles.has(handle, Handles.LOCK_LOST)) {
            handles.requireIntact(handle);
        }
        WriteBuffer buffer = writes.of(inode);
        List<WriteBuffer.Patch> patches =
                buffer == null ? List.of() : buffer.patches(offset, offset + target.byteSize());
        int length = Math.clamp(attributes(inode).size() - offset, 0, (int) target.byteSize());
        reader.read(inode, offset, target.asSlice(0, length));
        patches.forEach(patch -> MemorySegment.copy(
                patch.bytes().array(),
                0,
                target,
                ValueLayout.JAVA_BYTE,
                patch.offset() - offset,
                patch.bytes().length()));
        return length;
    }

    @Override
    public void write(long inode, long handle, long offset, MemorySegment data, boolean append) {
        long generation = admit(handle);
        long start = append ? attributes(inode).size() : offset;
        if (start + data.byteSize() > Extent.MAX_FILE_BYTES) {
            throw Errno.EFBIG.exception();
        }
        writes.write(inode, handle, start, data, generation, now());
        if (start != offset) {
            forgetContent(inode); // The kernel has put the data at its own offset.
        }
    }

    @Override
    public void sync(long inode, long handle) {
        writes.sync(inode);
        handles.requireIntact(handle);
    }

    @Override
    public void close(long inode, long handle, long lockOwner) {
        if (handles.anyHas(inode, Handles.LOCKED)) {
            locks.release(
                    inode,
                    new Request.SetLock(
                            inode,
                            new RangeLock(0, lockOwner, handle, false, RangeLock.Mode.UNLOCKED, 0, Long.MAX_VALUE, 0),
                            false));
        }
        if (handles.has(handle, Handles.WRITABLE)) {
            sync(inode, handle);
        }
    }

    @Override
    public void release(long inode, long handle) {
        Optional.ofNullable(pageConfirmations.remove(handle)).ifPresent(Runnable::run);
        try {
            if (handles.has(handle, Handles.LOCKED)) {
                locks.release(inode, new Request.ReleaseLocks(inode, handle));
            } else if (handles.has(handle, Handles.DIRTY)) {
                writes.sync(inode); // A mapping was written after close(2).
            }
        } finally {
            handles.close(handle, inode);
        }
    }

    @Override
    public Optional<RangeLock> testLock(long inode, RangeLock lock) {
        return locks.test(inode, lock);
    }

    @Override
    public void lock(long inode, RangeLock lock, boolean wait, BooleanSupplier isInterrupted) {
        locks.set(inode, lock, wait, isInterrupted);
    }

    @Override
    public Usage usage() {
        Fact.Lease lease = link.leases.latest();
        return new Usage(lease.usedBytes(), lease.inodes(), lease.quota());
    }

    @Override
    public void syncAll() {
        writes.syncAll();
    }

    @Override
    public void handOver() {
        writes.syncAll();
        link.leave(new Request.HandOver());
    }

    @Override
    public void unmounted() {
        writes.syncAll();
        link.leave(new Request.Detach());
        close();
    }

    /** Stops without committing, as if the process had been killed. */
    @Override
    public void close() {
        link.close();
        writes.close();
        invalidator.close();
    }

    /**
     * Returns the generation under which a change is accepted. It is read before the checks, so a session that is lost
     * later refuses the change.
     */
    private long admit(long handle) {
        link.leases.awaitCurrent(timeout);
        long generation = link.generation();
        handles.requireIntact(handle);
        handles.requireUnfenced();
        return generation;
    }

    private void forgetContent(long inode) {
        metadata.cache().dropContent(inode);
        invalidator.dropPagesSoon(inode);
    }

    private static long now() {
        return Inode.nanos(Instant.now());
    }

    private final class Events implements ServiceLink.Listener {
        @Override
        public void onFacts(List<Fact> facts, @Nullable Runnable acknowledge) {
            metadata.cache().apply(facts, acknowledge != null);
            if (acknowledge != null) {
                invalidator.apply(facts, acknowledge);
                facts.stream()
                        .map(Fact::subject)
                        .filter(inode ->
                                handles.isOpen(inode) && !metadata.cache().arePagesCurrent(inode))
                        .forEach(invalidator::dropPagesSoon);
            } else if (facts.stream().anyMatch(Fact.Unlocked.class::isInstance)) {
                locks.onUnlocked();
            }
        }

        @Override
        public void onAttached() {
            metadata.cache().clear();
            handles.inodes().forEach(invalidator::dropPagesSoon);
        }

        @Override
        public void onSessionLost() {
            handles.loseLocks();
            writes.discardAll();
        }

        @Override
        public List<Long> openInodes() {
            return handles.inodes();
        }
    }
}
