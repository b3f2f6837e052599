// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.socket.DatagramChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.api.application.PortPool;
import net.statemesh.ingress.route.Routes;

/** Keeps a socket open for each of the zone's UDP ports that has a route. */
public final class UdpPorts implements AutoCloseable {
    private final List<RouterLoop> loops;
    private final Class<? extends DatagramChannel> type;
    private final InetAddress address;
    private final PortListeners<DatagramListener> listeners;
    private Set<InetAddress> sources = Set.of();

    public UdpPorts(
            List<RouterLoop> loops,
            Class<? extends DatagramChannel> type,
            InetAddress address,
            Supplier<Routes> routes) {
        this.loops = loops;
        this.type = type;
        this.address = address;
        listeners =
                new PortListeners<>(PortPool.UDP, routes, this::open, DatagramListener::bound, DatagramListener::close);
    }

    public synchronized void follow() {
        listeners.follow();
    }

    public synchronized void answerFrom(Set<InetAddress> addresses) {
        sources = addresses;
        listeners.forEach(listener -> listener.answerFrom(addresses));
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
        listeners.close();
    }
}
