// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.EventExecutor;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.api.route.AddressRange;
import net.statemesh.daemon.Daemon;
import net.statemesh.ingress.ProtocolListeners.Protocol;
import net.statemesh.ingress.admin.AdminServer;
import net.statemesh.ingress.limit.LimitSharing;
import net.statemesh.ingress.limit.Meter;
import net.statemesh.ingress.limit.Refusals;
import net.statemesh.ingress.names.NameServer;
import net.statemesh.ingress.proxy.AccessLog;
import net.statemesh.ingress.proxy.PortListeners;
import net.statemesh.ingress.proxy.ReplicaStates;
import net.statemesh.ingress.proxy.RouterLoop;
import net.statemesh.ingress.proxy.UdpPorts;
import net.statemesh.ingress.route.KubernetesRoutes;
import net.statemesh.ingress.route.LiveRoutes;
import net.statemesh.ingress.route.RouteStore;
import net.statemesh.ingress.tls.HostCertificates;
import net.statemesh.ingress.tls.IssuedCertificates;
import net.statemesh.ingress.tls.RouterAuthority;
import net.statemesh.ingress.tls.SniContexts;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ingress router. It forwards HTTPS by host and path, TLS by server name, and TCP and UDP by port. It
 * starts with the saved routes of its last run, and keeps its last routes while the API server is unavailable.
 *
 * <p>Each event loop has a {@link RouterLoop} that owns its connections. Slow work, such as issuing certificates
 * (except for QUIC), checking passwords and saving routes, runs on bounded thread pools. A sweep drives the timeouts
 * once a second.
 */
public final class Router implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final int MAX_WAITING_HANDSHAKES = 4096;
    private static final int MAX_WAITING_PASSWORDS = 64;
    private static final int HANDSHAKE_THREADS = 2;
    private static final int ADDRESS_POLL_SECONDS = 5;
    private static final int CLOSE_GRACE_MILLIS = 5000;
    private static final int CLOSE_POLL_MILLIS = 20;

    private final Parts parts = new Parts();
    private final RouterEnvironment environment;
    private final LiveRoutes routes = new LiveRoutes();
    private final RouteStore store;
    private final AccessLog accessLog;
    private final QuarantiningLoops group;
    private final Map<EventLoop, RouterLoop> loops = new HashMap<>();
    private final ThreadPoolExecutor slowWork;
    private final Listeners listeners;
    private final Meter meter;
    private final LimitSharing sharing;
    private final IssuedCertificates issued;
    private final ThreadPoolExecutor passwordWork = slowThreads("password-", 1, MAX_WAITING_PASSWORDS);
    private final List<UdpPorts> udpPorts;
    private final List<PortListeners<ChannelFuture>> tcpPorts;
    private final ProtocolListeners protocols;
    private int tick;
    private volatile boolean listening;
    private @Nullable AdminServer admin;
    private @Nullable KubernetesClient api;

    private Router(RouterConfig config, RouterEnvironment environment, byte[] peerSecret) {
        this.environment = environment;
        store = new RouteStore(config.stateDirectory().resolve("routes.json"), routes);
        accessLog = new AccessLog(config.accessLog(), config.limits().accessLogBytes(), environment.clock());
        Natives natives = environment.natives();
        meter = Meter.of(environment.clock(), LimitSharing.seed(peerSecret));
        sharing = new LimitSharing(
                meter.buckets(), peerSecret, environment.random().nextLong(), environment.clock());
        group = new QuarantiningLoops(config.loopCount(), natives.io(), this::isFlooding);
        issued = new IssuedCertificates(config.stateDirectory().resolve("issued"));
        ReplicaStates replicas = new ReplicaStates();
        for (EventExecutor executor : group) {
            EventLoop loop = (EventLoop) executor;
            loops.put(
                    loop,
                    new RouterLoop(
                            loop,
                            natives.backType(),
                            config.limits(),
                            routes,
                            replicas,
                            accessLog,
                            environment.random().nextLong(),
                            meter,
                            passwordWork));
        }
        slowWork = slowThreads("handshake-", HANDSHAKE_THREADS, MAX_WAITING_HANDSHAKES);
        List<InetAddress> addresses = config.httpsListen().stream()
                .map(listen -> RouterConfig.address(listen).getAddress())
                .distinct()
                .toList();
        udpPorts = addresses.stream()
                .map(address -> new UdpPorts(regularLoops(), natives.datagramType(), address, routes))
                .toList();
        listeners = new Listeners(group, natives.frontType(), environment.sharesPorts());
        protocols = new ProtocolListeners(config, environment, listeners, loops);
        tcpPorts = protocols.serveTcpPorts(routes, addresses);
        routes.onEnded(ended -> loops.values().forEach(loop -> loop.eventLoop().execute(() -> loop.end(ended))));
        routes.onEnded(_ -> followPorts());
        keepParts();
    }

    private static ThreadPoolExecutor slowThreads(String name, int threads, int maxWaiting) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(maxWaiting),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /**
     * Registers resources, which close in reverse order, so that the access log and admin server outlive requests in
     * flight.
     */
    private void keepParts() {
        parts.keep(() -> {
            if (admin != null) {
                admin.close();
            }
        });
        parts.keep(accessLog);
        parts.keep(store::save);
        parts.keep(slowWork);
        parts.keep(passwordWork::shutdownNow);
        parts.keep(() -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly());
        parts.keep(this::endRequests);
        udpPorts.forEach(parts::keep);
        tcpPorts.forEach(parts::keep);
    }

    /** Starts a router. Nothing stays open if this fails. */
    public static Router start(RouterConfig config) {
        return start(config, RouterEnvironment.real(false));
    }

    /**
     * Starts a router whose TCP and DNS ports a second router of the same user may also open, so that one can replace
     * the other. Without {@code authority}, it signs certificates itself.
     */
    public static Router startSharingPorts(RouterConfig config, @Nullable RouterAuthority authority) {
        RouterEnvironment environment = RouterEnvironment.real(true);
        return start(config, environment, authority == null ? config.localAuthority(environment) : authority);
    }

    static Router start(RouterConfig config, RouterEnvironment environment) {
        return start(config, environment, config.localAuthority(environment));
    }

    private static Router start(RouterConfig config, RouterEnvironment environment, RouterAuthority authority) {
        Router router = new Router(config, environment, authority.peerSecret());
        try {
            router.open(config, authority);
            return router;
        } catch (RuntimeException e) {
            router.close();
            throw e;
        }
    }

    private void open(RouterConfig config, RouterAuthority authority) {
        int maxCertificates = config.limits().maxCertificates();
        HostCertificates certificates = new HostCertificates(
                authority, config.stateDirectory().resolve("certificates"), maxCertificates, environment.clock());
        SniContexts contexts = new SniContexts(
                certificates,
                issued::find,
                routes,
                environment.natives().boringSsl() ? SslProvider.OPENSSL : SslProvider.JDK,
                slowWork,
                maxCertificates,
                environment.clock());
        protocols.requireFreePorts();
        store.restore();
        issued.restore();
        ZoneLink zone = environment.watches()
                ? parts.keep(new ZoneLink(
                        config.kubeconfig(), config.console(), routes, issued, meter.refusals(), environment))
                : null;
        KubernetesRoutes watch = zone == null ? null : zone.routes();
        parts.keep(listeners::close);
        String adminListen = config.adminListen() == null ? "127.0.0.1:0" : config.adminListen();
        admin = AdminServer.start(
                RouterConfig.address(adminListen), routes, watch, List.copyOf(loops.values()), () -> listening);
        admin.addMetrics(parts.keep(sharing));
        if (zone != null) {
            api = zone.client();
            syncWithZone(zone);
            PeerDiscovery peers = new PeerDiscovery(zone.routes()::peerRouters);
            parts.keep(Daemon.start(
                    "limit-sharing", Set.of(UncheckedIOException.class), () -> sharing.report(peers.group())));
        }
        if (environment.sharesPorts() && routes.get().zone() != null) {
            // An open port takes connections from the other router, so this one must be able to serve them.
            awaitAtStart(contexts.prepare());
        }
        protocols.serveHttp3(contexts, regularLoops().getFirst());
        protocols.serveHttp(contexts, slowWork, issued);
        serveNames(config, watch);
        followAddresses();
        listening = true;
        if (environment.sweepsItself()) {
            // The task stops with the event loop group.
            Future<?> _ = group.next().scheduleWithFixedDelay(this::sweepSafely, 1, 1, TimeUnit.SECONDS);
        }
        LOG.info("event=router-started https={} http={} admin={}", httpsAddresses(), httpAddresses(), admin.address());
    }

    private void serveNames(RouterConfig config, @Nullable KubernetesRoutes watch) {
        Supplier<List<InetAddress>> routers = watch == null ? List::of : watch::healthyRouters;
        NameServer server = new NameServer(() -> routes.get().zone(), routers, issued::dnsProofs, meter.clients());
        server.serveRegion(watch == null ? () -> RegionalHosts.NONE : watch::regionalHosts);
        if (watch != null && !config.dnsListen().isEmpty()) {
            parts.keep(Daemon.start("router-probes", Set.of(), () -> server.probeRouters(watch.controlMachines())));
        }
        protocols.serveDns(server, group);
    }

    private void followPorts() {
        udpPorts.forEach(UdpPorts::follow);
        tcpPorts.forEach(PortListeners::follow);
    }

    private void followAddresses() {
        MachineAddresses.ambiguous().ifPresent(addresses -> {
            listeners.answerFrom(addresses);
            udpPorts.forEach(ports -> ports.answerFrom(addresses));
        });
    }

    private List<RouterLoop> regularLoops() {
        return loops.values().stream()
                .filter(loop -> !group.isQuarantine(loop.eventLoop()))
                .toList();
    }

    private boolean isFlooding(InetAddress client) {
        ZoneSettings zone = routes.get().zone();
        return meter.clients().isFlooding(client)
                && (zone == null
                        || !AddressRange.anyHas(AddressRange.of(zone.edge().trustedProxies()), client));
    }

    /**
     * Starts the watches. Without saved routes it waits for them, because the router would otherwise serve 404 with an
     * untrusted certificate.
     */
    private void syncWithZone(ZoneLink zone) {
        boolean isNew = routes.get().zone() == null;
        CompletableFuture<?> certificates = zone.start();
        if (isNew && !zone.routes().awaitFirst(environment.patience())) {
            LOG.warn("event=no-routes-yet waited={}", environment.patience());
        }
        ZoneSettings settings = routes.get().zone();
        if (isNew && settings != null && !settings.edge().acme().isEmpty()) {
            awaitAtStart(certificates);
        }
    }

    private void awaitAtStart(CompletableFuture<?> work) {
        work.orTimeout(environment.patience().toMillis(), TimeUnit.MILLISECONDS)
                .handle((_, _) -> "")
                .join();
    }

    /** Catches exceptions, because the scheduler would cancel the task and with it all timeouts. */
    private void sweepSafely() {
        try {
            sweep();
        } catch (RuntimeException e) {
            LOG.error("event=sweep-failed", e);
        }
    }

    /**
     * Checks deadlines and saves changed routes, once a second. These deadlines count sweeps instead of clock time, so
     * they do not expire while the router is paused.
     */
    void sweep() {
        int now = ++tick;
        meter.usage().sweep(now);
        loops.values().forEach(loop -> loop.eventLoop().execute(() -> loop.sweep(now)));
        followPorts();
        if (store.isStale() && slowWork.getQueue().isEmpty()) {
            slowWork.execute(store::save);
        }
        if (now % ADDRESS_POLL_SECONDS == 0 && slowWork.getQueue().size() < MAX_WAITING_HANDSHAKES / 2) {
            slowWork.execute(this::followAddresses);
        }
    }

    /** Waits until every event loop has run the tasks submitted so far. */
    void settle() {
        loops.keySet().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
    }

    LiveRoutes routes() {
        return routes;
    }

    IssuedCertificates issued() {
        return issued;
    }

    LimitSharing sharing() {
        return sharing;
    }

    Refusals refusals() {
        return meter.refusals();
    }

    /** The router's API client, which other parts of its process may share. */
    public KubernetesClient api() {
        return java.util.Objects.requireNonNull(api, "started");
    }

    /**
     * Returns the bytes that replicas have sent to clients since the previous call, by {@code PROJECT/POD}. The first
     * call starts the counting.
     */
    public Map<String, Long> takeDeliveredBytes() {
        return meter.usage().takeBytes();
    }

    public List<InetSocketAddress> http3Addresses() {
        return protocols.addresses(Protocol.HTTP3);
    }

    public List<InetSocketAddress> dnsAddresses() {
        return protocols.addresses(Protocol.DNS);
    }

    /** Returns the bound HTTPS addresses in configuration order. */
    public List<InetSocketAddress> httpsAddresses() {
        return protocols.addresses(Protocol.HTTPS);
    }

    public List<InetSocketAddress> httpAddresses() {
        return protocols.addresses(Protocol.HTTP);
    }

    /** Returns the addresses that serve plain HTTP without a redirect. */
    public List<InetSocketAddress> plainAddresses() {
        return protocols.addresses(Protocol.PLAIN);
    }

    public InetSocketAddress adminAddress() {
        return java.util.Objects.requireNonNull(admin, "started").address();
    }

    /**
     * Stops accepting, waits up to {@value #CLOSE_GRACE_MILLIS} ms per event loop for requests in flight, and saves the
     * routes.
     */
    @Override
    public void close() {
        listening = false;
        parts.close();
    }

    private void endRequests() {
        loops.values()
                .forEach(loop -> loop.eventLoop().execute(environment.sharesPorts() ? loop::handOver : loop::stop));
        for (RouterLoop loop : loops.values()) {
            for (int waited = 0; waited < CLOSE_GRACE_MILLIS; waited += CLOSE_POLL_MILLIS) {
                int busy = loop.eventLoop()
                        .submit(loop::busy)
                        .syncUninterruptibly()
                        .getNow();
                if (busy == 0) {
                    break;
                }
                try {
                    loop.eventLoop().awaitTermination(CLOSE_POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }
}
