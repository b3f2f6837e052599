// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.leader;

import java.time.Duration;
import java.util.function.Supplier;
import net.statemesh.daemon.Retry;

/**
 * Retries a starting leader's essential write while its Lease renewal is late. A failed start would read the whole zone
 * again, and in a large zone that load delays the next renewal.
 */
public final class LateRenewal {
    static final int MAX_ATTEMPTS = 60;

    private static final Duration PAUSE = Duration.ofMillis(250);

    private LateRenewal() {}

    /** Throws {@link NotLeadingException} after about 15 seconds, or when the thread is interrupted. */
    public static <T> T outlast(Supplier<T> write) {
        return outlast(write, PAUSE);
    }

    static <T> T outlast(Supplier<T> write, Duration pause) {
        return new Retry(MAX_ATTEMPTS, _ -> pause, NotLeadingException.class::isInstance).call(write::get);
    }
}
