// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Measures usage for the scrapes of Prometheus, one measurement at a time. In a large zone, a measurement takes longer than a scrape may. The scrape
 * then gets the previous result, and measurements become less frequent instead of piling up.
 */
final class UsageSamples {
    /** After a measurement, the next one waits for this multiple of the time that it took. */
    static final int PAUSE_PER_WORK = 4;

    private static final Logger LOG = Logger.getLogger(UsageSamples.class.getName());

    private final Supplier<String> measure;
    private final Duration patience;
    private final LongSupplier nanoTime;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private volatile String latest = "";
    private volatile long notBeforeNanos;

    /** @param patience how long a scrape waits for a measurement */
    UsageSamples(Supplier<String> measure, Duration patience, LongSupplier nanoTime) {
        this.measure = measure;
        this.patience = patience;
        this.nanoTime = nanoTime;
        notBeforeNanos = nanoTime.getAsLong();
    }

    String get() {
        current()
                .copy()
                .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return latest;
    }

    synchronized CompletableFuture<Void> current() {
        if (running.isDone() && nanoTime.getAsLong() - notBeforeNanos >= 0) {
            running = CompletableFuture.runAsync(this::take, Thread::startVirtualThread);
        }
        return running;
    }

    private void take() {
        long start = nanoTime.getAsLong();
        String result = "";
        try {
            result = measure.get();
        } catch (KubernetesClientException e) {
            LOG.log(Level.FINE, "event=pod-metrics-not-read", e);
        } finally {
            long end = nanoTime.getAsLong();
            notBeforeNanos = end + (end - start) * PAUSE_PER_WORK;
            latest = result;
        }
    }
}
