// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers the writes of all files within one memory limit, and commits them on request, when they are large, or when
 * they are old.
 *
 * <p>A background commit that fails with EIO is tried again while its session lasts. Any other failure, including every
 * failed sync, discards the file's buffer and fails its open handles, so the error reaches write(2), fsync(2) or
 * close(2).
 */
final class WriteBack implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBack.class);
    private static final Duration MAX_AGE = Duration.ofSeconds(5);
    private static final long LARGE_BYTES = 12L << 20;
    private static final int MAX_PIECES_PER_COMMIT = 512;
    private static final int BACKGROUND_THREADS = 3;

    private final Map<Long, WriteBuffer> buffers = new ConcurrentHashMap<>();
    private final ScheduledExecutorService background = Executors.newScheduledThreadPool(
            BACKGROUND_THREADS,
            Thread.ofPlatform().name("files-commit-", 0).daemon().factory());
    private final Committer committer;
    private final Handles handles;
    private final long maxBytes;
    private final Duration timeout;
    private final LongConsumer onDiscard;
    private long usedBytes;

    WriteBack(Committer committer, Handles handles, long maxBytes, Duration timeout, LongConsumer onDiscard) {
        this.committer = committer;
        this.handles = handles;
        this.maxBytes = maxBytes;
        this.timeout = timeout;
        this.onDiscard = onDiscard;
        var _ = background.scheduleWithFixedDelay(
                () -> buffers.values().stream()
                        .filter(buffer -> buffer.isOlderThan(MAX_AGE))
                        .forEach(buffer -> schedule(buffer, false)),
                1,
                1,
                TimeUnit.SECONDS);
    }

    @Nullable
    WriteBuffer of(long inode) {
        return buffers.get(inode);
    }

    synchronized void write(long inode, long handle, long offset, MemorySegment data, long generation, long nowNanos) {
        if (!Monitors.await(this, this::makeRoom, timeout)) {
            throw Errno.EIO.because("the write buffer has stayed full for " + timeout.toSeconds()
                    + " s, because the bucket or the metadata service is unavailable");
        }
        handles.requireIntact(handle);
        handles.mark(handle, Handles.DIRTY);
        WriteBuffer buffer = buffers.computeIfAbsent(inode, _ -> new WriteBuffer(inode, generation));
        usedBytes += buffer.write(offset, data, nowNanos);
        if (isLarge(buffer)) {
            schedule(buffer, true);
        }
    }

    private boolean makeRoom() {
        if (usedBytes >= maxBytes) {
            buffers.values().forEach(buffer -> schedule(buffer, true));
        }
        return usedBytes < maxBytes;
    }

    private static boolean isLarge(WriteBuffer buffer) {
        return buffer.summary().bytes() > LARGE_BYTES || buffer.size() > MAX_PIECES_PER_COMMIT;
    }

    /** Commits what has been written to a file so far. */
    void sync(long inode) {
        WriteBuffer buffer = buffers.get(inode);
        if (buffer != null) {
            try {
                commit(buffer, false);
            } catch (RuntimeException e) {
                discard(buffer, e instanceof ErrnoException known ? known.errno() : Errno.EIO);
                throw e;
            }
        }
    }

    void syncAll() {
        for (long inode : buffers.keySet()) {
            try {
                sync(inode);
            } catch (ErrnoException e) {
                LOG.warn("Buffered writes to inode {} are lost: {}", inode, e.getMessage());
            }
        }
    }

    void discardAll() {
        buffers.values().forEach(buffer -> discard(buffer, Errno.EIO));
    }

    private void schedule(WriteBuffer buffer, boolean sparingLast) {
        if (buffer.isScheduled.compareAndSet(false, true)) {
            background.execute(() -> commitInBackground(buffer, sparingLast));
        }
    }

    private void commitInBackground(WriteBuffer buffer, boolean sparingLast) {
        try {
            commit(buffer, sparingLast);
        } catch (RuntimeException e) {
            Errno errno = e instanceof ErrnoException known ? known.errno() : Errno.EIO;
            LOG.warn("Buffered writes to inode {} were not committed: {}", buffer.inode, e.getMessage());
            if (errno != Errno.EIO || buffer.generation != committer.link().generation()) {
                discard(buffer, errno);
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        } finally {
            buffer.isScheduled.set(false);
        }
        synchronized (this) {
            if (isLarge(buffer)) {
                schedule(buffer, true);
            }
            notifyAll();
        }
    }

    private void commit(WriteBuffer buffer, boolean sparingLast) {
        try {
            if (!buffer.committing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw Errno.EIO.because("an earlier commit did not finish within " + timeout.toSeconds() + " s");
            }
        } catch (InterruptedException _) {
            throw Errno.EINTR.exception();
        }
        try {
            List<Piece> pieces = buffer.freeze(sparingLast);
            for (int from = 0; from < pieces.size() && buffer.size() > 0; from += MAX_PIECES_PER_COMMIT) {
                List<Piece> batch = pieces.subList(from, Math.min(pieces.size(), from + MAX_PIECES_PER_COMMIT));
                committer.commit(buffer, batch);
                committed(buffer, batch.size());
            }
        } finally {
            buffer.committing.unlock();
        }
    }

    private synchronized void committed(WriteBuffer buffer, int count) {
        usedBytes -= buffer.drop(count);
        if (buffer.size() == 0 && buffers.remove(buffer.inode, buffer)) {
            handles.markOnly(buffer.inode, Handles.DIRTY, List.of());
        }
        notifyAll();
    }

    private synchronized void discard(WriteBuffer buffer, Errno errno) {
        if (buffers.get(buffer.inode) == buffer) {
            // The handles fail first, so that a concurrent fsync finds either the buffer or the error.
            handles.fail(buffer.inode, errno);
            buffers.remove(buffer.inode);
            usedBytes -= buffer.drop(Integer.MAX_VALUE);
            onDiscard.accept(buffer.inode);
            notifyAll();
        }
    }

    @Override
    public void close() {
        background.shutdownNow();
    }
}
