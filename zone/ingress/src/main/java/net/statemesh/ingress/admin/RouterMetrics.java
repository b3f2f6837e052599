// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.admin;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import net.statemesh.ingress.proxy.LoopMetrics;
import net.statemesh.ingress.route.LiveRoutes;

/** Exposes the router's metrics from a snapshot of the event loops' counters, taken once per scrape. */
final class RouterMetrics implements MeterBinder {
    private static final String PREFIX = "statemesh.ingress.";
    private static final int STATUS_CLASSES = 5;

    private final LiveRoutes routes;
    private final BooleanSupplier watching;
    private volatile LoopMetrics loops = new LoopMetrics();

    RouterMetrics(LiveRoutes routes, BooleanSupplier watching) {
        this.routes = routes;
        this.watching = watching;
    }

    void update(LoopMetrics now) {
        loops = now;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (int status = 1; status <= STATUS_CLASSES; status++) {
            int each = status;
            FunctionCounter.builder(PREFIX + "responses", this, router -> router.loops.responses(each))
                    .tag("status", each + "xx")
                    .description("Responses by status class")
                    .register(registry);
        }
        FunctionTimer.builder(
                        PREFIX + "request.duration",
                        this,
                        router -> router.responseCount(),
                        router -> router.loops.requestMicros(),
                        TimeUnit.MICROSECONDS)
                .description("Time from the request headers to the end of the response")
                .register(registry);
        counter(registry, "requests.refused", "Requests that the router refused itself", LoopMetrics::requestsRefused);
        counter(registry, "response.bytes", "Bytes of response bodies", LoopMetrics::responseBytes);
        counter(registry, "connect.failures", "Replicas that could not be connected to", LoopMetrics::connectFailures);
        counter(registry, "retries", "Requests that went to another replica", LoopMetrics::retries);
        counter(registry, "connections", "Accepted client connections", LoopMetrics::connectionsOpened);
        counter(
                registry,
                "connections.refused",
                "Client connections rejected by a limit",
                LoopMetrics::connectionsRefused);
        counter(
                registry,
                "access.log.dropped.lines",
                "Access log lines dropped because the disk was too slow",
                LoopMetrics::accessLogDropped);
        gauge(registry, "open.connections", "Open client connections", router -> router.loops.openConnections());
        gauge(
                registry,
                "hosts",
                "Names that the router serves",
                router -> router.routes.get().table().size());
        gauge(
                registry,
                "held.requests",
                "Requests that wait for an application to wake",
                router -> router.routes.demands().held());
        FunctionCounter.builder(PREFIX + "route.changes", routes, LiveRoutes::changes)
                .description("Times that the routes changed")
                .register(registry);
        gauge(
                registry,
                "api.watched",
                "Whether the router's watches of the API server are working",
                router -> router.watching.getAsBoolean() ? 1 : 0);
    }

    private long responseCount() {
        LoopMetrics now = loops;
        long all = 0;
        for (int status = 1; status <= STATUS_CLASSES; status++) {
            all += now.responses(status);
        }
        return all;
    }

    private void counter(MeterRegistry registry, String name, String description, ToDoubleFunction<LoopMetrics> value) {
        FunctionCounter.builder(PREFIX + name, this, router -> value.applyAsDouble(router.loops))
                .description(description)
                .register(registry);
    }

    private void gauge(MeterRegistry registry, String name, String description, ToDoubleFunction<RouterMetrics> value) {
        Gauge.builder(PREFIX + name, this, value).description(description).register(registry);
    }
}
