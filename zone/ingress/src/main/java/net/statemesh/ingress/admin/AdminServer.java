// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.admin;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.ingress.IngressErrors;
import net.statemesh.ingress.proxy.LoopMetrics;
import net.statemesh.ingress.proxy.RouterLoop;
import net.statemesh.ingress.route.KubernetesRoutes;
import net.statemesh.ingress.route.LiveRoutes;
import org.jspecify.annotations.Nullable;

/** Serves {@code /livez}, {@code /readyz}, {@code /metrics} and {@code /metrics/applications}. */
public final class AdminServer implements AutoCloseable {

    /** The liveness timeout. A loop iteration normally takes microseconds. */
    private static final long TURN_MILLIS = 1000;

    private final LiveRoutes routes;
    private final @Nullable KubernetesRoutes watch;
    private final List<RouterLoop> loops;
    private final BooleanSupplier listens;
    private final StatusPages pages;
    private final RouterMetrics figures;
    private final Metrics metrics;

    private AdminServer(
            InetSocketAddress address,
            LiveRoutes routes,
            @Nullable KubernetesRoutes watch,
            List<RouterLoop> loops,
            BooleanSupplier listens)
            throws IOException {
        this.routes = routes;
        this.watch = watch;
        this.loops = loops;
        this.listens = listens;
        this.figures = new RouterMetrics(routes, this::isWatching);
        this.metrics = new Metrics(figures);
        this.pages = StatusPages.start(
                address,
                Map.of(
                        "/livez",
                        this::alive,
                        "/readyz",
                        this::ready,
                        Metrics.PATH,
                        this::metrics,
                        Metrics.PATH + "/applications",
                        () -> new Page(
                                200, Metrics.TYPE, loops.getFirst().usage().metrics())));
    }

    /**
     * Starts the server.
     *
     * @param watch null if routes do not come from an API server
     * @param listens whether the router accepts clients yet
     */
    public static AdminServer start(
            InetSocketAddress address,
            LiveRoutes routes,
            @Nullable KubernetesRoutes watch,
            List<RouterLoop> loops,
            BooleanSupplier listens) {
        try {
            return new AdminServer(address, routes, watch, loops, listens);
        } catch (IOException e) {
            throw new StateMeshException(
                    IngressErrors.NO_LISTENER,
                    "the router's admin listener cannot use " + address,
                    List.of(e.toString()),
                    List.of("choose another adminListen, for example 127.0.0.1:0"),
                    e);
        }
    }

    public void addMetrics(MeterBinder more) {
        metrics.add(more);
    }

    private Page alive() {
        List<Future<?>> turns = new ArrayList<>();
        loops.forEach(loop -> turns.add(loop.eventLoop().submit(() -> {})));
        boolean alive = turns.stream().allMatch(turn -> turn.awaitUninterruptibly(TURN_MILLIS));
        return Page.verdict(alive, alive ? "ok\n" : "an event loop hangs\n");
    }

    /** The router is ready if it accepts clients and has routes, from the API server or from disk. */
    private Page ready() {
        boolean known = routes.get().zone() != null;
        boolean ready = known && listens.getAsBoolean();
        String source = watch == null || watch.isSynced() ? "api" : known ? "disk" : "none";
        boolean watching = isWatching();
        return Page.verdict(
                ready,
                "ready=%b\nroutes=%d\nsource=%s\nwatching=%b\n%s"
                        .formatted(
                                ready,
                                routes.get().table().size(),
                                source,
                                watching,
                                watching
                                        ? ""
                                        : "reason=the API server is unavailable, the last good routes are served\n"));
    }

    private Page metrics() {
        figures.update(LoopMetrics.sum(loops.stream()
                .map(loop -> loop.eventLoop()
                        .submit(loop::metricsCopy)
                        .syncUninterruptibly()
                        .getNow())
                .toList()));
        return metrics.page();
    }

    private boolean isWatching() {
        return watch == null || watch.isWatching();
    }

    public InetSocketAddress address() {
        return pages.address();
    }

    @Override
    public void close() {
        pages.close();
        metrics.close();
    }
}
