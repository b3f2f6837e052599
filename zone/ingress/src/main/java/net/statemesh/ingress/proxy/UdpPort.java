// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Objects;
import net.statemesh.ingress.route.Demand;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/** One of the zone's UDP ports: gives each client address and port a session with one replica. */
final class UdpPort extends Swept {
    /** Each takes a socket. */
    static final int MAX_SESSIONS = 4096;

    /** A session that was quiet for so long gives way to a new one where there is no room; forged ones always are. */
    private static final int GIVES_WAY_SECONDS = 5;

    private final RouterLoop loop;
    private final int port;
    private final Bootstrap sockets;
    /** The one that has waited longest for its client comes first. */
    private final LinkedHashMap<InetSocketAddress, UdpSession> sessions = new LinkedHashMap<>(16, 0.75f, true);

    UdpPort(RouterLoop loop, int port, Bootstrap sockets) {
        this.loop = loop;
        this.port = port;
        this.sockets = sockets;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        loop.roster().add(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        DatagramPacket packet = (DatagramPacket) message;
        UdpSession session = sessionFor(packet.sender());
        if (session == null) {
            packet.release();
        } else {
            session.fromClient(packet.content());
        }
    }

    /** A client whose replica is gone gets another with its next datagram: it may never pause, or change its port. */
    private @Nullable UdpSession sessionFor(InetSocketAddress client) {
        PathRoute route = loop.routes().table().ofUdp(port);
        Rules rules = route == null ? null : route.rules();
        // a forged sender with a server's port would make two servers talk without end
        if (route == null
                || client.getPort() == port
                || (rules != null && rules.gate().admit(loop.meter(), client.getAddress()) > 0)) {
            return null;
        }
        UdpSession session = sessions.get(client);
        if (session != null && session.goesOn(route)) {
            return session;
        }
        if (session != null) {
            Objects.requireNonNull(sessions.remove(client)).close();
        }
        BackPool replica = new Tries(loop).next(route);
        if (replica == null) {
            wake(route);
            return null;
        }
        if (!makeRoom()) {
            loop.meter()
                    .refusals()
                    .count(
                            route.project(),
                            route.application(),
                            client.getAddress(),
                            "over the router's limit of UDP sessions");
            return null;
        }
        session = new UdpSession(loop, route, replica, context().channel(), client, sockets);
        sessions.put(client, session);
        return session;
    }

    private static void wake(PathRoute route) {
        Demand demand = route.demand();
        if (demand != null) {
            demand.requestBegan();
            demand.requestEnded();
        }
    }

    private boolean makeRoom() {
        if (sessions.size() >= MAX_SESSIONS && sessions.firstEntry().getValue().quietSeconds() >= GIVES_WAY_SECONDS) {
            sessions.pollFirstEntry().getValue().close();
        }
        return sessions.size() < MAX_SESSIONS;
    }

    /** One datagram that cannot be sent ends nothing. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        loop.metrics().connectFailures++;
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        loop.roster().remove(this);
        sessions.values().forEach(UdpSession::close);
        sessions.clear();
    }

    @Override
    void sweep(int tick) {
        sessions.values().removeIf(session -> session.isIdle() && session.close());
        sessions.values().forEach(UdpSession::sweep);
    }
}
