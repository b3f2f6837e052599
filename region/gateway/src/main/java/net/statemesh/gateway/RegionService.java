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
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.gateway.election.ElectionLoop;
import net.statemesh.gateway.election.Fitness;
import net.statemesh.gateway.election.Standing;
import net.statemesh.gateway.kube.Exports;
import net.statemesh.gateway.kube.ZoneFigures;
import net.statemesh.gateway.kube.ZoneWatch;
import net.statemesh.gateway.kube.ZoneWriter;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.gateway.plan.LocalZone;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.zone.queue.WorkQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The region service. Chain reads, API writes, disk writes and each peer have their own loops, so none delays a
 * revocation. Packets never pass through this process, and keep flowing while it is down.
 */
public final class RegionService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegionService.class);
    /** Limits the fees that a flapping gateway can cause. */
    private static final Duration PUBLISH_PAUSE = Duration.ofSeconds(30);

    private static final Duration BATCHING = Duration.ofMillis(100);
    private static final Duration REGISTRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
    private static final int ROUTER_TIMEOUT_MILLIS = 2_000;
    /** The client doubles this up to five times. */
    private static final int RECONNECT_MILLIS = 100;

    private final GatewayConfig config;
    private final Path folder;
    private final Parts parts;
    private final GatewayKeys keys;
    private final SigningKey reportKey;
    private final WorkQueue<String> changes = new WorkQueue<>();
    private final WorkQueue<String> unwritten = new WorkQueue<>();
    private final WorkQueue<String> unsaved = new WorkQueue<>();
    private final Peering peering;
    private final ZoneWatch watch;
    private final ZoneWriter writer;
    /** It is empty while the chain is unavailable. The registry in the saved or copied state then applies. */
    private volatile Optional<List<ZoneEntry>> registry = Optional.empty();

    private volatile Standing standing;
    private volatile boolean configured = true;
    private volatile boolean routerServes = true;
    private volatile Optional<DocumentServer.Document> report = Optional.empty();
    private volatile Optional<ZoneWriter.Wanted> wanted = Optional.empty();
    private GatewayState stored;

    private RegionService(GatewayConfig config, Path folder, Config access, Parts parts) throws IOException {
        this.config = config;
        this.folder = folder;
        this.parts = parts;
        keys = GatewayKeys.read(folder);
        reportKey = keys.reportKey();
        stored = GatewayState.read(folder);
        standing = Standing.initial(config.mesh().isEmpty());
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
        return start(config, folder, access, registry, _ -> {});
    }

    /** Also calls {@code publisher} with the zone's candidates, the active one first, while the registry differs. */
    public static RegionService start(
            GatewayConfig config,
            Path folder,
            Config access,
            Callable<List<ZoneEntry>> registry,
            Consumer<List<GatewayEndpoint>> publisher)
            throws IOException {
        Parts parts = new Parts();
        try {
            RegionService service = new RegionService(config, folder, access, parts);
            service.run(registry);
            if (!config.mesh().isEmpty()) {
                service.runAsCandidate(publisher);
            }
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
            Optional<List<ZoneEntry>> read = Optional.empty();
            try {
                read = Optional.of(chain.call());
            } finally {
                registry = read;
            }
            return REGISTRY_INTERVAL;
        });
        loop("peering", this::reconcile);
        loop("writer", this::write);
        loop("report", this::publishReport);
        loop("state", this::store);
    }

    private void runAsCandidate(Consumer<List<GatewayEndpoint>> publisher) throws IOException {
        Standby standby = parts.keep(new Standby(config, peering, () -> standing));
        parts.keep(new ElectionLoop(
                config.tunnel().address(),
                new MeshFolder(Path.of(config.mesh())),
                () -> new Fitness(
                        report.isPresent(),
                        watch.isConnected() && routerServes && configured && !standby.isBehind(),
                        peering.tunnel().isSilent(),
                        standby.isZoneMissed()),
                this::elected));
        loop("standby", standby::copy);
        loop("survey", standby::survey);
        loop("publisher", () -> publish(publisher));
    }

    private void elected(Standing next) {
        Standing before = standing;
        standing = next;
        if (next.active() != before.active() || !next.followed().equals(before.followed())) {
            LOG.info(
                    "event=gateway-role active={} follows={}",
                    next.active(),
                    next.followed().map(Ipv4Range::toString).orElse("none"));
            changes.add(config.zone());
        }
    }

    /** An entry with other keys is left alone, because the zone's owner has replaced this gateway. */
    private Duration publish(Consumer<List<GatewayEndpoint>> publisher) {
        Standing now = standing;
        List<GatewayEndpoint> own = now.publicAddresses().stream()
                .map(address -> keys.endpoint(address, config.tunnel().port()))
                .toList();
        boolean outdated = registry.stream()
                .flatMap(List::stream)
                .filter(zone ->
                        zone.name().equals(config.zone()) && !zone.addresses().equals(now.publicAddresses()))
                .flatMap(zone -> Stream.ofNullable(zone.gateway()))
                .anyMatch(listed -> own.stream().anyMatch(listed::isSameGateway));
        if (!now.publishes() || !outdated) {
            return REPORT_INTERVAL;
        }
        publisher.accept(own);
        return PUBLISH_PAUSE;
    }

    private void loop(String name, Daemon.Turn turn) {
        parts.keep(Daemon.start("region-" + name, Set.of(IOException.class, StateMeshException.class), turn));
    }

    private Duration reconcile() throws IOException, InterruptedException {
        changes.addAfter(config.zone(), peering.tunnel().untilNextPoll());
        changes.next();
        try {
            configure(standing);
            configured = true;
        } catch (IOException e) {
            configured = false;
            throw e;
        }
        unsaved.add(config.zone());
        return BATCHING;
    }

    private void configure(Standing now) throws IOException {
        Optional<ZoneSettings> settings = watch.settingsOnceSynced();
        if (!now.active()) {
            wanted = Optional.empty();
            peering.standBy(now.followed().isPresent());
        } else if (settings.isPresent()) {
            LocalZone local = new Exports(watch, config.tunnel().range())
                    .read(config.zone(), config.regionalDomain(), edge(settings.get()));
            wanted = Optional.of(peering.reconcile(
                    local,
                    registry.orElse(peering.state().registry()),
                    now.publicAddresses(),
                    watch.transitMegabits()));
            unwritten.add(config.zone());
        }
    }

    private Offer.Edge edge(ZoneSettings zone) {
        EdgeSettings settings = zone.edge();
        List<String> routers = config.publicAddresses().isEmpty() ? zone.routerAddresses() : config.publicAddresses();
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
                            peering.connected(),
                            peering.state().unregisteredAddresses())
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
