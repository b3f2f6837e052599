// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import org.jspecify.annotations.Nullable;

/** The client's view of its leases. It counts each from when the request was sent, so it always ends before the service's count does. */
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

    /** Returns when the cache is current, or when the service is unreachable, so that the cache is the best that there is. */
    void awaitCache() {
        if (!await(() -> isUnreachable || cacheDeadline() - System.nanoTime() > 0, PATIENCE)) {
            markUnreachable();
        }
    }

    /** Holds back a write while the session may have expired. The client stops a third of the lease before the service does. */
    void awaitSession(Duration timeout) {
        BooleanSupplier isAlive = () -> {
            Grant current = requireNonNull(grant);
            return System.nanoTime() - current.sentNanos()
                    < TimeUnit.MILLISECONDS.toNanos(current.lease().sessionMillis()) / 3 * 2;
        };
        if (!await(isAlive, timeout)) {
            throw Errno.EIO.because(
                    "the metadata service did not renew the session within " + timeout.toSeconds() + " s");
        }
    }

    private boolean await(BooleanSupplier condition, Duration timeout) {
        return condition.getAsBoolean() || Monitors.await(this, condition, timeout);
    }
}
