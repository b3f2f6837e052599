// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import java.util.concurrent.TimeUnit;

/** A thread-safe token bucket. */
final class RequestRate {
    private final long intervalNanos;
    private final long burstNanos;

    /** The time at which the bucket is full again. */
    private long fullAtNanos;

    RequestRate(int perSecond, int burst, long nowNanos) {
        intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        burstNanos = burst * intervalNanos;
        fullAtNanos = nowNanos;
    }

    synchronized boolean take(long nowNanos) {
        long owedNanos = Math.max(0, fullAtNanos - nowNanos) + intervalNanos;
        if (owedNanos > burstNanos) {
            return false;
        }
        fullAtNanos = nowNanos + owedNanos;
        return true;
    }
}
