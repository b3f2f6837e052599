// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.DatagramChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.api.ZoneSettings;
import net.statemesh.ingress.route.Routes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a socket open for each of the zone's UDP ports that has a route. */
public final class UdpPorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UdpPorts.class);

    private final List<RouterLoop> loops;
    private final Class<? extends DatagramChannel> type;
    private final InetAddress address;
    private final Supplier<Routes> routes;
    private final Map<Integer, DatagramListener> sockets = new HashMap<>();
    private final Set<Integer> taken = new HashSet<>();
    private Set<InetAddress> sources = Set.of();
    private boolean isClosed;

    public UdpPorts(
            List<RouterLoop> loops,
            Class<? extends DatagramChannel> type,
            InetAddress address,
            Supplier<Routes> routes) {
        this.loops = loops;
        this.type = type;
        this.address = address;
        this.routes = routes;
    }

    /** Reconciles the sockets with the routes, without blocking. A port that is taken is retried by the next call. */
    public synchronized void follow() {
        Routes now = routes.get();
        ZoneSettings zone = now.zone();
        List<Integer> wanted = isClosed || zone == null
                ? List.of()
                : zone.edge().everyUdpPort().stream()
                        .filter(port -> now.table().ofUdp(port) != null)
                        .toList();
        sockets.entrySet().removeIf(each -> {
            ChannelFuture bound = each.getValue().bound();
            if (bound.cause() != null && taken.add(each.getKey())) {
                LOG.warn(
                        "event=udp-port-not-open port={} cause=\"{}\"",
                        each.getKey(),
                        bound.cause().getMessage());
            }
            boolean goes = bound.cause() != null || !wanted.contains(each.getKey());
            if (goes) {
                each.getValue().close();
            }
            return goes;
        });
        wanted.forEach(port -> sockets.computeIfAbsent(port, this::open));
    }

    public synchronized void answerFrom(Set<InetAddress> addresses) {
        sources = addresses;
        sockets.values().forEach(listener -> listener.answerFrom(addresses));
    }

    private DatagramListener open(int port) {
        RouterLoop loop = loops.get(port % loops.size());
        Bootstrap sockets = UdpSession.bootstrap(loop, type);
        DatagramListener listener = new DatagramListener(
                () -> sockets.clone().handler(new UdpPort(loop, port, sockets)), new InetSocketAddress(address, port));
        listener.answerFrom(sources);
        return listener;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        follow();
    }
}
