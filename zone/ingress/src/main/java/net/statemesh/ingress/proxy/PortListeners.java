// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.ChannelFuture;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.PortPool;
import net.statemesh.ingress.route.Routes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a listener open for each port of a pool that has a route. Thread-safe. */
public final class PortListeners<L> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PortListeners.class);

    private final PortPool pool;
    private final Supplier<Routes> routes;
    private final IntFunction<L> open;
    private final Function<L, ChannelFuture> bound;
    private final Consumer<L> close;
    private final Map<Integer, L> listeners = new HashMap<>();
    private final Set<Integer> reported = new HashSet<>();
    private boolean isClosed;

    PortListeners(
            PortPool pool,
            Supplier<Routes> routes,
            IntFunction<L> open,
            Function<L, ChannelFuture> bound,
            Consumer<L> close) {
        this.pool = pool;
        this.routes = routes;
        this.open = open;
        this.bound = bound;
        this.close = close;
    }

    public static PortListeners<ChannelFuture> tcp(Supplier<Routes> routes, IntFunction<ChannelFuture> bind) {
        return new PortListeners<>(
                PortPool.TCP,
                routes,
                bind,
                Function.identity(),
                binding -> binding.addListener(_ -> {
                    if (binding.isSuccess()) {
                        var _ = binding.channel().close();
                    }
                }));
    }

    /** Reconciles the listeners with the routes, without blocking. A port that is taken is retried by the next call. */
    public synchronized void follow() {
        Routes now = routes.get();
        ZoneSettings zone = now.zone();
        List<Integer> wanted = isClosed || zone == null
                ? List.of()
                : pool.ports(zone.edge()).stream()
                        .filter(port -> now.table().ofPort(pool, port) != null)
                        .toList();
        listeners.entrySet().removeIf(each -> {
            Throwable failure = bound.apply(each.getValue()).cause();
            if (failure != null && reported.add(each.getKey())) {
                LOG.warn(
                        "event={}-port-not-open port={} cause=\"{}\"",
                        pool.scheme(),
                        each.getKey(),
                        failure.getMessage());
            }
            boolean goes = failure != null || !wanted.contains(each.getKey());
            if (goes) {
                close.accept(each.getValue());
            }
            return goes;
        });
        wanted.forEach(port -> listeners.computeIfAbsent(port, open::apply));
    }

    synchronized void forEach(Consumer<L> action) {
        listeners.values().forEach(action);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        follow();
    }
}
