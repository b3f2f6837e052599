// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One step that all provers of a challenge begin together. It ends when the last has responded, or at the limit.
 *
 * @param task completes the sentence "The prover did not …"
 */
record Phase(String task, Duration limit, Exchange exchange) {
    /** If the verifier does not run for this long, it does not trust a bad result. */
    static final Duration MAX_PAUSE = Duration.ofMillis(750);

    private static final long TICK_MILLIS = 50;

    /** A request and its response. An {@link IOException} is the prover's failure, and an unchecked one is the verifier's. */
    @FunctionalInterface
    interface Exchange {
        /** Returns whether the prover earned all that was asked. */
        boolean run(VerifierSession session) throws IOException, InterruptedException;
    }

    /** An exchange that only has to end within the limit. */
    @FunctionalInterface
    interface Step {
        void run(VerifierSession session) throws IOException;
    }

    static Phase of(String task, Duration limit, Step step) {
        return new Phase(task, limit, session -> {
            step.run(session);
            return true;
        });
    }

    void run(List<VerifierSession> sessions, LongSupplier nanoTime) throws InterruptedException {
        List<VerifierSession> active =
                sessions.stream().filter(VerifierSession::isActive).toList();
        List<Future<Boolean>> results = new ArrayList<>();
        boolean paused;
        // Virtual threads could wait for a carrier, which would count against the prover.
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("challenge").daemon().factory())) {
            try {
                long start = nanoTime.getAsLong();
                active.forEach(session -> results.add(threads.submit(() -> exchange.run(session))));
                threads.shutdown();
                paused = longestPause(threads, start, nanoTime) > MAX_PAUSE.toNanos();
            } finally {
                results.forEach(result -> result.cancel(true));
            }
        }
        for (int i = 0; i < active.size(); i++) {
            conclude(active.get(i), results.get(i), paused);
        }
    }

    /** Waits for the exchanges or the limit, and returns the longest time in which this thread did not run. */
    private long longestPause(ExecutorService threads, long start, LongSupplier nanoTime) throws InterruptedException {
        long longest = 0;
        long last = start;
        boolean done = false;
        while (!done && last - start < limit.toNanos()) {
            done = threads.awaitTermination(TICK_MILLIS, TimeUnit.MILLISECONDS);
            long now = nanoTime.getAsLong();
            longest = Math.max(longest, now - last);
            last = now;
        }
        return longest;
    }

    private void conclude(VerifierSession session, Future<Boolean> result, boolean paused) {
        if (result.state() == Future.State.FAILED) {
            session.proverFailed("The prover did not " + task + ", because it stopped or its connection failed.");
            if (!(result.exceptionNow() instanceof IOException)) {
                session.verifierFailed("The verifier failed: " + result.exceptionNow() + ".");
            }
            return;
        }
        if (result.isCancelled()) {
            session.proverFailed("The prover did not " + task + " within " + limit.toSeconds() + " s.");
        }
        if (paused && (result.isCancelled() || !result.resultNow())) {
            session.verifierFailed("The control machine was too busy to time the response.");
        }
    }
}
