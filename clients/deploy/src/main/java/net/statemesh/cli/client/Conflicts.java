// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Backoff;
import net.statemesh.daemon.Retry;

/** Repeats a read-modify-write that the API server rejected because the object had changed in between. */
public final class Conflicts {
    /** Each concurrent change causes several conflicts, because the master then updates the status. */
    static final int MAX_ATTEMPTS = 40;

    static final Backoff BACKOFF = new Backoff(Duration.ofMillis(5), Duration.ofMillis(250));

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
        return retryWhile(worthwhile, attempt, Conflicts::pause);
    }

    static <T> T retryWhile(BooleanSupplier worthwhile, Supplier<T> attempt, IntFunction<Duration> pauses) {
        return new Retry(MAX_ATTEMPTS, pauses, Conflicts::isConflict).callWhile(worthwhile, attempt::get);
    }

    public static boolean isConflict(Exception failure) {
        return failure instanceof StateMeshException known && known.code().equals(ClientErrors.CONFLICT);
    }

    /** The jitter keeps competing clients from colliding again. */
    static Duration pause(int conflicts) {
        long ceilingNanos = BACKOFF.after(conflicts).toNanos();
        return Duration.ofNanos(ThreadLocalRandom.current().nextLong(ceilingNanos / 2, ceilingNanos));
    }
}
