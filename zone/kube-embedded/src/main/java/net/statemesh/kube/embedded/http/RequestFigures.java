// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.http;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Request metrics, under the names that kube-apiserver uses. */
public final class RequestFigures implements MeterBinder {
    private static final int CODES = 600;

    private final AtomicLongArray answers = new AtomicLongArray(CODES);
    private final IntSupplier inFlight;
    private @Nullable MeterRegistry meters;

    RequestFigures(IntSupplier inFlight) {
        this.inFlight = inFlight;
    }

    void answered(int code) {
        if (code > 0 && code < CODES && answers.incrementAndGet(code) == 1) {
            show(code);
        }
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        Gauge.builder("apiserver.current.inflight.requests", () -> inFlight.getAsInt())
                .description("Requests in flight")
                .register(registry);
        meters = registry;
        for (int code = 0; code < CODES; code++) {
            if (answers.get(code) > 0) {
                show(code);
            }
        }
    }

    /** Registers the counter of a status code on first use. */
    private synchronized void show(int code) {
        if (meters != null) {
            FunctionCounter.builder("apiserver.request", answers, all -> all.get(code))
                    .tag("code", Integer.toString(code))
                    .description("Completed requests, by status code")
                    .register(meters);
        }
    }
}
