// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Repeats an operation after transient failures. It throws the last failure unchanged, also when an interrupt ends a
 * pause. The thread then stays interrupted.
 *
 * @param pauses maps the number of failures to the next pause, as {@link Backoff#after} does
 * @param isTransient is asked only while attempts remain
 */
public record Retry(int maxAttempts, IntFunction<Duration> pauses, Predicate<Exception> isTransient) {
    public interface Call<T, E extends Exception> {
        T call() throws E;
    }

    public interface Action<E extends Exception> {
        void run() throws E;
    }

    /** Retries without a pause. */
    public Retry(int maxAttempts, Predicate<Exception> isTransient) {
        this(maxAttempts, _ -> Duration.ZERO, isTransient);
    }

    public <E extends Exception> void run(Action<E> action) throws E {
        call(() -> {
            action.run();
            return true;
        });
    }

    public <T, E extends Exception> T call(Call<T, E> operation) throws E {
        return callWhile(() -> true, operation);
    }

    /** Asks {@code worthwhile} after each pause, and gives up if it returns false. */
    public <T, E extends Exception> T callWhile(BooleanSupplier worthwhile, Call<T, E> operation) throws E {
        for (int attempt = 1; ; attempt++) {
            try {
                return operation.call();
            } catch (Exception e) {
                if (attempt >= maxAttempts
                        || !isTransient.test(e)
                        || !sleep(pauses.apply(attempt))
                        || !worthwhile.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    private static boolean sleep(Duration pause) {
        try {
            if (pause.isPositive()) {
                Thread.sleep(pause);
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
