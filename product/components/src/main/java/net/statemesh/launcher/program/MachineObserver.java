// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.HealthReport;
import net.statemesh.cli.health.NodeChecks;
import net.statemesh.cli.health.Observations;
import net.statemesh.cli.health.ZoneObserver;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.control.HealthProbe;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.health.Probes;
import net.statemesh.launcher.host.ServiceProcesses;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.prometheus.Alertmanager;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import net.statemesh.machine.DiskReserve;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/** Says which health checks run on each kind of machine. Commands and monitors both use it. */
public final class MachineObserver implements AutoCloseable {
    /** The machine name of an embedded zone's host. */
    static final String LOCAL_HOST = "localhost";

    private static final String HOST_LOGS = "statemesh host logs";
    private static final String NODE_SERVICE = "node-service";
    private static final Duration START_TIME = Duration.ofSeconds(30);

    private final ServiceProcesses processes = ServiceProcesses.ofThisMachine();
    private final Duration timeout;
    private final Map<String, ControlVersions> versionsByFolder = new ConcurrentHashMap<>();
    private @Nullable ApiClient client;

    public MachineObserver(Duration timeout) {
        this.timeout = timeout;
    }

    public HealthReport localZone(Site site) throws IOException {
        ZoneFolder folder = site.folder();
        Probes probes = new Probes("statemesh logs");
        Map<String, URI> metrics = Programs.metrics(site);
        List<String> names = Stream.concat(
                        Stream.of(SupervisorProcess.NAME),
                        Programs.components(site).stream().map(Component::name))
                .filter(name -> !folder.isAsleep(name))
                .toList();
        for (String name : names) {
            Optional<ComponentRecord> record =
                    ComponentRecord.read(folder, name).filter(ComponentRecord::isAlive);
            Optional<URI> status = Optional.ofNullable(metrics.get(name))
                    .filter(url -> url.getScheme().equals("http"));
            boolean isStarting = record.filter(
                            each -> Instant.parse(each.since()).plus(START_TIME).isAfter(Instant.now()))
                    .isPresent();
            probes.component(
                    name,
                    record.map(ComponentRecord::pid).orElse(0L),
                    isStarting,
                    () -> status.flatMap(url -> Probes.unlessResponding(url.resolve("/readyz"))));
            if (name.equals(BillingProcess.NAME) && !isStarting) {
                probes.billing(status.orElseThrow(), List.of(site.rootAddress() + ":" + BillingProcess.PORT));
            }
        }
        probes.chain(site.chain().rpcAt("127.0.0.1"), folder.network());
        if (Files.isReadable(folder.pki())) {
            probes.certificates(certificates(folder, Programs.identities(site).stream()), SupervisorProcess.NAME);
        }
        probes.disk(folder.root(), _ -> DiskReserve.MIN_BYTES);
        return report(
                site.zone().name(),
                LOCAL_HOST,
                probes,
                () -> new ZoneObserver(api(folder)).reportFor(LOCAL_HOST).checks());
    }

    public HealthReport controlMachine(ControlMachine machine) throws IOException {
        ZoneFolder folder = machine.folder();
        List<ControlComponent> components = Programs.controlPlane(new ControlProgress(_ -> {}, _ -> {}, timeout))
                .components(machine);
        Map<String, Long> pids = processes.pids();
        Probes probes = new Probes(HOST_LOGS);
        pids.forEach((name, pid) -> probes.component(
                name,
                pid,
                false,
                () -> components.stream()
                        .filter(component -> component.name().equals(name))
                        .findFirst()
                        .flatMap(component -> problem(machine, component))));
        probes.chain(
                pids.containsKey("chain")
                        ? List.of("http://127.0.0.1:" + ControlMachine.CHAIN_PORT)
                        : machine.settings().chainUrls(),
                folder.network());
        if (pids.containsKey(BillingProcess.NAME)) {
            probes.billing(
                    URI.create(
                            "http://127.0.0.1:" + BillingProcess.statusPort(LedgerDatabase.onControlMachine(folder))),
                    machine.record().members().stream()
                            .flatMap(member -> Stream.of(member.meshAddress(), member.address()))
                            .map(address -> address + ":" + BillingProcess.PORT)
                            .toList());
        }
        probes.certificates(
                certificates(folder, components.stream().flatMap(each -> each.identities().stream())),
                "zone-maintenance");
        probes.disk(folder.root(), DiskReserve::ofControlMachine);
        probes.support(() -> versionsByFolder.computeIfAbsent(machine.record().binaries(), _ -> machine.versions()));
        checkFilter(probes, pids);
        if (pids.containsKey(Alertmanager.NAME)) {
            probes.delivery(new Prometheus(folder)::alerts);
        }
        return report(
                machine.settings().name(),
                machine.name(),
                probes,
                () -> new ZoneObserver(api(folder)).reportFor(machine.name()).checks());
    }

    /** Replaces readiness checks that ignore etcd's space alarm, or whose bare connection would be logged as a TLS error in every round. */
    private static Optional<String> problem(ControlMachine machine, ControlComponent component) {
        return switch (component.name()) {
            case KubernetesServers.API_SERVER ->
                HealthProbe.problem(machine.folder(), ControlMachine.LOCAL_API + "/readyz");
            case "etcd" ->
                component
                        .missing()
                        .or(() -> HealthProbe.problem(
                                        machine.folder(), "http://127.0.0.1:" + EtcdServer.STATUS_PORT + "/health")
                                .map(_ -> "it has raised an alarm, as it does when its database is full"));
            case "registry" ->
                HealthProbe.problem(
                        machine.folder(),
                        "https://" + machine.meshAddress() + ":" + ControlMachine.REGISTRY_PORT + "/");
            default -> component.missing();
        };
    }

    /** Checks a node, an edge machine or a validator. A node also asks the zone about itself if {@code asksZone}. */
    public HealthReport otherMachine(boolean asksZone) throws IOException {
        NodeFolder node = NodePaths.MACHINE.node();
        Optional<NodeFolder.State> state = node.state();
        String name = state.map(each -> each.grant().name()).orElse("");
        Map<String, Long> pids = processes.pids();
        boolean isNode = state.isPresent() && pids.containsKey(NODE_SERVICE);
        Probes probes = new Probes(HOST_LOGS);
        pids.forEach((service, pid) -> probes.component(service, pid, false, Optional::empty));
        if (state.isPresent()) {
            probes.certificates(List.of(node.clientCertificate()), isNode ? NODE_SERVICE : EdgeMachine.SERVICE);
        }
        probes.disk(NodePaths.MACHINE.data(), reserveOf(node));
        checkFilter(probes, pids);
        Observations zone = new Observations();
        if (isNode && asksZone) {
            zone.many(
                    "api",
                    "",
                    "Run 'statemesh mesh status' and '" + HOST_LOGS + " " + NODE_SERVICE + "'.",
                    () -> NodeChecks.ofOwn(
                            api(Kubeconfig.read(node.kubeconfig())).get(ApiPaths.node(name))));
        }
        return report(state.map(each -> each.zone().name()).orElse(""), name, probes, zone);
    }

    /** A machine without a kubelet stores nothing for customers. */
    static LongUnaryOperator reserveOf(NodeFolder node) throws IOException {
        return Files.notExists(node.path().resolve(SettingsFile.KUBELET_CONFIG))
                ? _ -> DiskReserve.MIN_BYTES
                : kubeletReserveOf(node);
    }

    /** A kubelet whose configuration is missing or damaged can still be running, and is assumed to keep the full reserve. */
    static LongUnaryOperator kubeletReserveOf(NodeFolder node) throws IOException {
        Path kubelet = node.path().resolve(SettingsFile.KUBELET_CONFIG);
        boolean sharesKernel = Files.exists(kubelet)
                && !Json.treeOrMissing(Files.readAllBytes(kubelet))
                        .path("cgroupRoot")
                        .asText()
                        .isEmpty();
        return diskBytes -> DiskReserve.ofNode(diskBytes, sharesKernel);
    }

    private static void checkFilter(Probes probes, Map<String, Long> pids) {
        if (pids.containsKey(ShieldProgram.NAME)) {
            probes.filter(() -> MachineShield.installed()
                    .orElseThrow(() -> new IOException("its service is not installed"))
                    .unfiltered());
        }
    }

    private HealthReport report(String zone, String machine, Probes probes, Callable<List<Check>> fromApi) {
        Observations observations = new Observations();
        observations.many("api", "", ZoneObserver.API_REMEDY, fromApi);
        return report(zone, machine, probes, observations);
    }

    private HealthReport report(String zone, String machine, Probes probes, Observations fromApi) {
        long startNanos = System.nanoTime();
        List<Check> checks = new ArrayList<>(fromApi.await(timeout));
        checks.addAll(probes.await(machine, timeout.minusNanos(System.nanoTime() - startNanos)));
        return HealthReport.of(zone, checks);
    }

    private static List<Path> certificates(ZoneFolder folder, Stream<ZoneIdentity> identities) {
        return Stream.concat(Stream.of(ZonePki.ZONE_CA, ZoneIdentity.ADMIN.name()), identities.map(ZoneIdentity::name))
                .map(folder::certificate)
                .filter(Files::exists)
                .toList();
    }

    /** Returns the administrator's client, which this object closes. A machine behind NAT may not reach its public address. */
    ApiClient api(ZoneFolder folder) {
        Kubeconfig stored = Kubeconfig.read(folder.kubeconfig());
        return api(
                ControlMachine.isIn(folder)
                        ? new Kubeconfig(
                                URI.create(ControlMachine.LOCAL_API),
                                stored.user(),
                                stored.authorityPem(),
                                stored.certificatePem(),
                                stored.keyPem(),
                                null)
                        : stored);
    }

    private synchronized ApiClient api(Kubeconfig identity) {
        if (client == null || !client.who().equals(identity)) {
            close();
            client = new ApiClient(identity, timeout);
        }
        return client;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
