// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import org.jspecify.annotations.Nullable;

/**
 * The client's view of its cache lease. It counts from when the request was sent, so the lease ends here before it does
 * at the service.
 */
final class Leases {
    /** How long reads wait for a renewal before they regard the service as unreachable. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration FIRST_RENEWAL = Duration.ofMillis(100);

    private record Grant(Fact.Lease lease, long sentNanos, long clockOffsetMillis) {}

    private volatile @Nullable Grant grant;
    private volatile boolean isUnreachable;

    synchronized void granted(Fact.Lease lease, long sentNanos) {
        Grant previous = grant;
        if (previous == null || sentNanos - previous.sentNanos() > 0) {
            grant = new Grant(
                    lease, sentNanos, lease.serviceTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            isUnreachable = false;
            notifyAll();
        }
    }

    synchronized void markUnreachable() {
        isUnreachable = true;
        notifyAll();
    }

    synchronized void awaitFirst() throws InterruptedException {
        while (grant == null) {
            wait();
        }
    }

    Fact.Lease latest() {
        return requireNonNull(grant).lease();
    }

    long serviceTimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime())
                + requireNonNull(grant).clockOffsetMillis();
    }

    long renewalNanos() {
        return grant == null ? FIRST_RENEWAL.toNanos() : TimeUnit.MILLISECONDS.toNanos(latest().cacheMillis()) / 3;
    }

    long cacheDeadline() {
        Grant current = requireNonNull(grant);
        return current.sentNanos()
                + TimeUnit.MILLISECONDS.toNanos(current.lease().cacheMillis());
    }

    /** Returns when the cache is current or the service is unreachable. */
    void awaitCache() {
        if (!await(() -> isUnreachable || isCurrent(), PATIENCE)) {
            markUnreachable();
        }
    }

    /** Returns whether reads are being served from a cache that may be out of date. */
    boolean isDegraded() {
        return isUnreachable && !isCurrent();
    }

    /**
     * Holds back a write until the cache is current, because an append at an outdated size would overwrite data. The
     * cache lease is much shorter than the session's, so a client also stops writing long before the service can give
     * its locks away.
     */
    void awaitCurrent(Duration timeout) {
        if (!await(this::isCurrent, timeout)) {
            throw Errno.EIO.because(
                    "the metadata service did not renew the lease within " + timeout.toSeconds() + " s");
        }
    }

    private boolean isCurrent() {
        return cacheDeadline() - System.nanoTime() > 0;
    }

    private boolean await(BooleanSupplier condition, Duration timeout) {
        return condition.getAsBoolean() || Monitors.await(this, condition, timeout);
    }
}
