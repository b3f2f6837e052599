// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import java.time.Duration;

/**
 * An exponential backoff. The delay starts at {@code first} and doubles with each consecutive failure, up to
 * {@code longest}.
 */
public record Backoff(Duration first, Duration longest) {
    /** Exceeds any practical limit, and avoids overflow. */
    private static final int MAX_DOUBLINGS = 20;

    public Backoff {
        if (first.isNegative() || first.isZero() || longest.compareTo(first) < 0) {
            throw new IllegalArgumentException(
                    "first must be positive and longest not shorter: first " + first + ", longest " + longest);
        }
    }

    /** Returns the delay after this many consecutive failures, or zero if there were none. */
    public Duration after(int failuresInARow) {
        if (failuresInARow <= 0) {
            return Duration.ZERO;
        }
        Duration pause = first.multipliedBy(1L << Math.min(failuresInARow - 1, MAX_DOUBLINGS));
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
