// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.gateway.kube.Exports;
import net.statemesh.gateway.kube.ZoneFigures;
import net.statemesh.gateway.kube.ZoneWatch;
import net.statemesh.gateway.kube.ZoneWriter;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.gateway.plan.LocalZone;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.zone.queue.WorkQueue;

/**
 * The region service. Chain reads, API writes, disk writes and each peer have their own loops, so none delays a
 * revocation. Packets never pass through this process, and keep flowing while it is down.
 */
public final class RegionService implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration BATCHING = Duration.ofMillis(100);
    private static final Duration REGISTRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
    private static final int ROUTER_TIMEOUT_MILLIS = 2_000;
    /** The client doubles this up to five times. */
    private static final int RECONNECT_MILLIS = 100;

    private final GatewayConfig config;
    private final Path folder;
    private final Parts parts;
    private final SigningKey reportKey;
    private final WorkQueue<String> changes = new WorkQueue<>();
    private final WorkQueue<String> unwritten = new WorkQueue<>();
    private final WorkQueue<String> unsaved = new WorkQueue<>();
    private final Peering peering;
    private final ZoneWatch watch;
    private final ZoneWriter writer;
    private volatile List<ZoneEntry> registry;
    private volatile boolean routerServes = true;
    private volatile Optional<DocumentServer.Document> report = Optional.empty();
    private volatile Optional<ZoneWriter.Wanted> wanted = Optional.empty();
    private GatewayState stored;

    private RegionService(GatewayConfig config, Path folder, Config access, Parts parts) throws IOException {
        this.config = config;
        this.folder = folder;
        this.parts = parts;
        GatewayKeys keys = GatewayKeys.read(folder);
        reportKey = keys.reportKey();
        stored = GatewayState.read(folder);
        registry = stored.registry();
        peering = parts.keep(new Peering(config, keys, stored, () -> changes.add(config.zone())));
        KubernetesClient client = parts.keep(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(access)
                        .withWatchReconnectInterval(RECONNECT_MILLIS)
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build());
        watch = parts.keep(new ZoneWatch(client, config.regionalDomain(), () -> changes.add(config.zone())));
        writer = new ZoneWriter(client, watch);
    }

    /**
     * Starts without waiting for the API server or the chain.
     *
     * @param folder holds the {@link GatewayKeys} and the service's state
     * @param registry reads the zones from the chain, and throws while it is unavailable
     */
    public static RegionService start(
            GatewayConfig config, Path folder, Config access, Callable<List<ZoneEntry>> registry) throws IOException {
        Parts parts = new Parts();
        try {
            RegionService service = new RegionService(config, folder, access, parts);
            service.run(registry);
            return service;
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private void run(Callable<List<ZoneEntry>> chain) throws IOException {
        parts.keep(new DocumentServer(new InetSocketAddress(config.tunnel().port()), ZoneReport.PATH, _ -> report));
        parts.keep(new DocumentServer(
                new InetSocketAddress(
                        RegionAddresses.tunnel(config.tunnel().range()).toString(), Tunnel.OFFER_PORT),
                PeerSession.PATH,
                peering::offerFor));
        loop("registry", () -> {
            registry = chain.call();
            return REGISTRY_INTERVAL;
        });
        loop("peering", this::reconcile);
        loop("writer", this::write);
        loop("report", this::publishReport);
        loop("state", this::store);
    }

    private void loop(String name, Daemon.Turn turn) {
        parts.keep(Daemon.start("region-" + name, Set.of(IOException.class, StateMeshException.class), turn));
    }

    private Duration reconcile() throws IOException, InterruptedException {
        changes.addAfter(config.zone(), TICK);
        changes.next();
        Optional<ZoneSettings> settings = watch.settingsOnceSynced();
        if (settings.isPresent()) {
            LocalZone local = new Exports(watch, config.tunnel().range())
                    .read(
                            config.zone(),
                            config.regionalDomain(),
                            edge(settings.get().edge()));
            wanted = Optional.of(peering.reconcile(local, registry));
            unwritten.add(config.zone());
            unsaved.add(config.zone());
        }
        return BATCHING;
    }

    private Offer.Edge edge(EdgeSettings settings) {
        List<String> routers = config.publicAddresses().isEmpty() ? settings.addresses() : config.publicAddresses();
        List<String> nameServers = settings.dnsPort() == 0 ? List.of() : settings.nameServerAddresses();
        return new Offer.Edge(
                routerServes,
                routers.stream().limit(Offer.MAX_EDGE_VALUES).toList(),
                nameServers.stream().limit(Offer.MAX_EDGE_VALUES).toList(),
                watch.proofs().stream().limit(Offer.MAX_EDGE_VALUES).toList());
    }

    private Duration write() throws InterruptedException {
        unwritten.next();
        wanted.filter(_ -> watch.isConnected()).ifPresent(writer::write);
        return Duration.ZERO;
    }

    private Duration publishReport() {
        routerServes = accepts(Endpoint.parse(config.router()));
        if (watch.settingsOnceSynced().isPresent()) {
            report = Optional.of(new DocumentServer.Document(new ZoneReport(
                            config.zone(),
                            config.region(),
                            config.tunnel().range(),
                            Instant.now().getEpochSecond(),
                            routerServes && watch.isConnected(),
                            ZoneFigures.capacity(watch),
                            ZoneFigures.prices(watch),
                            peering.connected())
                    .signedBy(reportKey)));
        }
        return REPORT_INTERVAL;
    }

    private static boolean accepts(Endpoint router) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(router.host(), router.port()), ROUTER_TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Duration store() throws IOException, InterruptedException {
        unsaved.next();
        GatewayState latest = peering.state();
        if (!latest.equals(stored)) {
            latest.store(folder);
            stored = latest;
        }
        return BATCHING;
    }

    @Override
    public void close() {
        parts.close();
    }
}
