// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.ingress.names.NameServer;
import net.statemesh.ingress.proxy.ConnectionLimits;
import net.statemesh.ingress.proxy.FrontInitializer;
import net.statemesh.ingress.proxy.Http3Listener;
import net.statemesh.ingress.proxy.PortListeners;
import net.statemesh.ingress.proxy.RouterLoop;
import net.statemesh.ingress.route.LiveRoutes;
import net.statemesh.ingress.tls.IssuedCertificates;
import net.statemesh.ingress.tls.SniContexts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the router's configured addresses, each with the pipeline of its protocol. */
final class ProtocolListeners {
    enum Protocol {
        HTTPS,
        HTTP,
        PLAIN,
        HTTP3,
        DNS
    }

    private static final Logger LOG = LoggerFactory.getLogger(ProtocolListeners.class);

    private final RouterConfig config;
    private final RouterEnvironment environment;
    private final Listeners listeners;
    private final Map<EventLoop, RouterLoop> loops;
    private final ConnectionLimits limits;
    private final Map<Protocol, List<InetSocketAddress>> bound = new EnumMap<>(Protocol.class);

    ProtocolListeners(
            RouterConfig config, RouterEnvironment environment, Listeners listeners, Map<EventLoop, RouterLoop> loops) {
        this.config = config;
        this.environment = environment;
        this.listeners = listeners;
        this.loops = loops;
        this.limits = ConnectionLimits.of(config.limits());
    }

    List<InetSocketAddress> addresses(Protocol protocol) {
        return List.copyOf(bound.getOrDefault(protocol, List.of()));
    }

    void requireFreePorts() {
        Stream.of(config.httpsListen(), config.httpListen(), config.plainListen(), config.dnsListen())
                .flatMap(List::stream)
                .map(RouterConfig::address)
                .forEach(listeners::requireFree);
    }

    List<PortListeners<ChannelFuture>> serveTcpPorts(LiveRoutes routes, List<InetAddress> addresses) {
        ConnectionLimits shared = limits.forAnotherListener();
        return addresses.stream()
                .map(address -> PortListeners.tcp(
                        routes,
                        port -> listeners.bind(
                                new InetSocketAddress(address, port), FrontInitializer.rawTcp(loops, shared, port))))
                .toList();
    }

    /** HTTP/3 is optional: a listener that cannot be opened is logged, and {@link #serveHttp} does not advertise it. */
    void serveHttp3(SniContexts contexts, RouterLoop loop) {
        for (String configured : config.http3Listen()) {
            InetSocketAddress address = RouterConfig.address(configured);
            ConnectionLimits own = limits.forAnotherListener();
            try {
                add(
                        Protocol.HTTP3,
                        listeners.open(
                                address,
                                () -> Http3Listener.bootstrap(
                                        loop,
                                        environment.natives().datagramType(),
                                        own,
                                        contexts,
                                        environment.random())));
            } catch (StateMeshException | LinkageError e) {
                LOG.warn("event=no-http3 address={} cause=\"{}\"", address, e.toString());
            }
        }
    }

    void serveHttp(SniContexts contexts, Executor handshakes, IssuedCertificates issued) {
        boolean hasHttp3 = bound.containsKey(Protocol.HTTP3);
        open(
                Protocol.HTTPS,
                config.httpsListen(),
                own -> FrontInitializer.https(loops, own, contexts, handshakes, hasHttp3));
        open(Protocol.HTTP, config.httpListen(), own -> FrontInitializer.redirecting(loops, own, issued::thumbprint));
        open(Protocol.PLAIN, config.plainListen(), own -> FrontInitializer.plain(loops, own));
    }

    void serveDns(NameServer server, EventLoopGroup group) {
        open(Protocol.DNS, config.dnsListen(), own -> FrontInitializer.of(loops, own, server::overTcp));
        for (InetSocketAddress address : addresses(Protocol.DNS)) {
            listeners.open(
                    address,
                    () -> new Bootstrap()
                            .group(group)
                            .channel(environment.natives().datagramType())
                            .option(listeners.reusePort(), environment.sharesPorts())
                            .handler(server.overUdp()));
        }
    }

    private void open(
            Protocol protocol, List<String> addresses, Function<ConnectionLimits, FrontInitializer> pipeline) {
        for (String address : addresses) {
            add(protocol, listeners.open(RouterConfig.address(address), pipeline.apply(limits.forAnotherListener())));
        }
    }

    private void add(Protocol protocol, InetSocketAddress address) {
        bound.computeIfAbsent(protocol, _ -> new ArrayList<>()).add(address);
    }
}
