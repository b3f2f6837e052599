// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.RangeLock;
import net.statemesh.files.model.Request;

/**
 * A mount's side of flock(2) and fcntl(2) locks. A lock is also a point of consistency: a file's buffered writes are
 * committed before its locks change, and the kernel's pages are dropped after a lock is taken if another mount has
 * changed the file.
 */
final class FileLocks {
    /** Each waiter occupies a worker thread of the daemon. */
    private static final int MAX_WAITERS = 128;

    private static final Duration INTERRUPT_CHECK = Duration.ofMillis(100);

    /** A waiter asks again this often, because it misses the announcements while it reconnects. */
    private static final int CHECKS_PER_RETRY = 10;

    private final ServiceLink link;
    private final MetadataCache cache;
    private final Handles handles;
    private final WriteBack writes;
    private final Invalidator invalidator;
    private final Semaphore waiters = new Semaphore(MAX_WAITERS);
    private final Set<Long> busyInodes = new HashSet<>();
    private long unlocks;
    private int releasing;

    FileLocks(Metadata metadata, Handles handles, WriteBack writes, Invalidator invalidator) {
        link = metadata.link();
        cache = metadata.cache();
        this.handles = handles;
        this.writes = writes;
        this.invalidator = invalidator;
    }

    synchronized void onUnlocked() {
        unlocks++;
        notifyAll();
    }

    /** The PID of a lock on another node means nothing here, so it is reported as 0. */
    Optional<RangeLock> test(long inode, RangeLock lock) {
        return Optional.ofNullable(link.query(new Request.SetLock(inode, lock, true))
                        .first(Fact.LockState.class)
                        .conflict())
                .map(held -> held.session() == link.leases.latest().session()
                        ? held
                        : new RangeLock(
                                held.session(),
                                held.owner(),
                                held.handle(),
                                held.flock(),
                                held.mode(),
                                held.first(),
                                held.last(),
                                0));
    }

    void set(long inode, RangeLock lock, boolean wait, BooleanSupplier isInterrupted) {
        if (lock.mode() == RangeLock.Mode.UNLOCKED) {
            release(inode, new Request.SetLock(inode, lock, false));
            return;
        }
        writes.sync(inode);
        long seen = unlocks();
        if (!tryLock(inode, lock)) {
            if (wait) {
                awaitLock(inode, lock, seen, isInterrupted);
            } else if (!wasReleasedMeanwhile(seen) || !tryLock(inode, lock)) {
                throw Errno.EAGAIN.exception();
            }
        }
        if (!cache.arePagesCurrent(inode)) {
            Runnable confirm = cache.beforeDroppingPages(inode);
            invalidator.dropPages(inode);
            confirm.run();
        }
    }

    /**
     * Releases locks after committing the file's writes. A failed commit discards the writes, and the locks are
     * released anyway.
     */
    void release(long inode, Request request) {
        countReleases(1);
        try {
            writes.sync(inode);
        } finally {
            try {
                if (handles.anyHas(inode, Handles.LOCKED)) {
                    exclusively(inode, () -> link.release(request));
                }
            } finally {
                countReleases(-1);
            }
        }
    }

    /**
     * Waits briefly for releases in progress. The kernel releases a flock after close(2) has returned, so the process's
     * next attempt can overtake the release.
     */
    private boolean wasReleasedMeanwhile(long seen) {
        Monitors.await(this, () -> releasing == 0, INTERRUPT_CHECK.multipliedBy(CHECKS_PER_RETRY));
        return unlocks() != seen;
    }

    private void awaitLock(long inode, RangeLock lock, long firstSeen, BooleanSupplier isInterrupted) {
        if (!waiters.tryAcquire()) {
            throw Errno.ENOLCK.because(MAX_WAITERS + " callers are already waiting for locks");
        }
        try {
            long seen = firstSeen;
            for (int check = 1; !isInterrupted.getAsBoolean(); check++) {
                long before = seen;
                if (Monitors.await(this, () -> unlocks != before, INTERRUPT_CHECK) || check % CHECKS_PER_RETRY == 0) {
                    seen = unlocks();
                    if (tryLock(inode, lock)) {
                        return;
                    }
                }
            }
            throw Errno.EINTR.exception();
        } finally {
            waiters.release();
        }
    }

    private boolean tryLock(long inode, RangeLock lock) {
        long generation = link.generation();
        handles.requireIntact(lock.handle());
        return exclusively(inode, () -> {
                            // The mark precedes the request, because a daemon that is killed now must still release the
                            // lock later.
                            handles.mark(lock.handle(), Handles.LOCKED);
                            return link.change(new Request.SetLock(inode, lock, false), generation);
                        })
                        .conflict()
                == null;
    }

    /** Sends the lock requests of a file one at a time, so that the handles' marks follow the newest response. */
    private Fact.LockState exclusively(long inode, Supplier<Message> request) {
        // Each earlier caller gives up after the timeout. A release must get its turn, or the lock would stay.
        Monitors.await(this, () -> busyInodes.add(inode), ChronoUnit.DECADES.getDuration());
        try {
            Fact.LockState state = request.get().first(Fact.LockState.class);
            handles.markOnly(inode, Handles.LOCKED, state.handles());
            return state;
        } finally {
            synchronized (this) {
                busyInodes.remove(inode);
                notifyAll();
            }
        }
    }

    private synchronized long unlocks() {
        return unlocks;
    }

    private synchronized void countReleases(int change) {
        releasing += change;
        notifyAll();
    }
}
