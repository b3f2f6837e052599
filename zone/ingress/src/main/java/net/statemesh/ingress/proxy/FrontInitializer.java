// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.route.AddressRange;
import net.statemesh.ingress.opening.ProxyHeader;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.Rules;
import net.statemesh.ingress.tls.SniContexts;

/**
 * Applies the connection limits and installs the protocol handler for each connection of one listener. For a peer in
 * the zone's {@code proxyFrom}, it first reads the client's address from a PROXY header.
 */
public final class FrontInitializer extends ChannelInitializer<Channel> {
    private final Map<EventLoop, RouterLoop> loops;
    private final ConnectionLimits connectionLimits;
    private final BiFunction<RouterLoop, ProxyHeader, ChannelHandler> protocol;

    private FrontInitializer(
            Map<EventLoop, RouterLoop> loops,
            ConnectionLimits connectionLimits,
            BiFunction<RouterLoop, ProxyHeader, ChannelHandler> protocol) {
        this.loops = loops;
        this.connectionLimits = connectionLimits;
        this.protocol = protocol;
    }

    /** Does not advertise HTTP/3. */
    public static FrontInitializer https(
            Map<EventLoop, RouterLoop> loops, ConnectionLimits limits, SniContexts contexts, Executor handshakes) {
        return https(loops, limits, contexts, handshakes, false);
    }

    public static FrontInitializer https(
            Map<EventLoop, RouterLoop> loops,
            ConnectionLimits limits,
            SniContexts contexts,
            Executor slowWork,
            boolean announcesHttp3) {
        Handshakes handshakes = new Handshakes(contexts, slowWork, announcesHttp3);
        return new FrontInitializer(loops, limits, (loop, addresses) -> new TlsOpening(loop, addresses, handshakes));
    }

    public static FrontInitializer redirecting(Map<EventLoop, RouterLoop> loops, ConnectionLimits limits) {
        return redirecting(loops, limits, _ -> "");
    }

    /** Also serves ACME challenges. {@code thumbprints} returns a host's account thumbprint, or an empty string. */
    public static FrontInitializer redirecting(
            Map<EventLoop, RouterLoop> loops, ConnectionLimits limits, UnaryOperator<String> thumbprints) {
        return new FrontInitializer(loops, limits, (loop, _) -> new RedirectFront(loop, thumbprints));
    }

    /** Serves another protocol within the same limits. */
    public static FrontInitializer of(
            Map<EventLoop, RouterLoop> loops, ConnectionLimits limits, Supplier<ChannelHandler> protocol) {
        return new FrontInitializer(loops, limits, (_, _) -> protocol.get());
    }

    /** Serves HTTP/1 without TLS. */
    public static FrontInitializer plain(Map<EventLoop, RouterLoop> loops, ConnectionLimits limits) {
        return new FrontInitializer(
                loops,
                limits,
                (loop, addresses) -> new Http1Front(loop, new ClientConnection(addresses.client(), false)));
    }

    /** Relays a RawTCP port. It reads nothing from the client first, because the server may be the first to send. */
    public static FrontInitializer rawTcp(Map<EventLoop, RouterLoop> loops, ConnectionLimits limits, int port) {
        return new FrontInitializer(loops, limits, (loop, addresses) -> {
            PathRoute route = loop.routes().table().ofPort(PortPool.TCP, port);
            Rules rules = route == null ? null : route.rules();
            if (route == null
                    || (rules != null
                            && rules.gate()
                                            .admit(
                                                    loop.meter(),
                                                    addresses.client().getAddress())
                                    > 0)) {
                return new Rejection();
            }
            return new TcpRelay(loop, route, addresses, false);
        });
    }

    private static final class Rejection extends ChannelInboundHandlerAdapter {
        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            var _ = ctx.close();
        }
    }

    @Override
    protected void initChannel(Channel channel) {
        RouterLoop loop = Objects.requireNonNull(loops.get(channel.eventLoop()), "a loop of this router");
        ProxyHeader own = new ProxyHeader(
                (InetSocketAddress) channel.remoteAddress(), (InetSocketAddress) channel.localAddress());
        ZoneSettings zone = loop.routes().zone();
        List<String> balancers = zone == null ? List.of() : zone.edge().proxyFrom();
        if (!balancers.isEmpty()
                && AddressRange.anyHas(AddressRange.of(balancers), own.client().getAddress())) {
            channel.pipeline().addLast(new ProxyOpening(loop, own, said -> admit(channel, loop, said)));
        } else {
            admit(channel, loop, own);
        }
    }

    private void admit(Channel channel, RouterLoop loop, ProxyHeader addresses) {
        if (connectionLimits.admit(channel, loop, addresses.client().getAddress())) {
            channel.pipeline().addLast(protocol.apply(loop, addresses));
        }
    }
}
