// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.leader;

import java.time.Duration;
import java.util.function.Supplier;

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
        for (int attempt = 1; ; attempt++) {
            try {
                return write.get();
            } catch (NotLeadingException e) {
                if (attempt == MAX_ATTEMPTS || !sleep(pause)) {
                    throw e;
                }
            }
        }
    }

    private static boolean sleep(Duration pause) {
        try {
            Thread.sleep(pause);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
