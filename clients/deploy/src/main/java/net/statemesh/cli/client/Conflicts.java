// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;

/** Repeats a read-modify-write that the API server rejected because the object had changed in between. */
public final class Conflicts {
    /** Each concurrent change causes several conflicts, because the master then updates the status. */
    static final int MAX_ATTEMPTS = 40;

    static final Duration MAX_PAUSE = Duration.ofMillis(250);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

    private Conflicts() {}

    /**
     * Calls {@code attempt} until it has no conflict, and throws the conflict after {@code MAX_ATTEMPTS}. It must read
     * the object again each time.
     */
    public static <T> T retry(Supplier<T> attempt) {
        return retryWhile(() -> true, attempt);
    }

    /** Asks {@code worthwhile} after each conflict, and throws the conflict if it returns false. */
    public static <T> T retryWhile(BooleanSupplier worthwhile, Supplier<T> attempt) {
        return retryWhile(worthwhile, attempt, pause -> LockSupport.parkNanos(pause.toNanos()));
    }

    static <T> T retryWhile(BooleanSupplier worthwhile, Supplier<T> attempt, Consumer<Duration> pause) {
        long ceilingNanos = FIRST_PAUSE.toNanos();
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.get();
            } catch (StateMeshException e) {
                if (attempts == MAX_ATTEMPTS || !e.code().equals(ClientErrors.CONFLICT)) {
                    throw e;
                }
                // The jitter keeps competing clients from colliding again.
                pause.accept(Duration.ofNanos(ThreadLocalRandom.current().nextLong(ceilingNanos / 2, ceilingNanos)));
                ceilingNanos = Math.min(MAX_PAUSE.toNanos(), 2 * ceilingNanos);
                if (!worthwhile.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }
}
