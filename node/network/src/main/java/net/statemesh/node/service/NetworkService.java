// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.datapath.kernel.LinkNames;
import net.statemesh.datapath.link.NodeLinks;
import net.statemesh.datapath.link.PodAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.cri.SandboxLink;
import net.statemesh.node.dns.NodeDns;
import net.statemesh.node.egress.EgressTunnel;
import net.statemesh.node.egress.ZoneEgress;
import net.statemesh.node.event.EventQueue;
import net.statemesh.node.host.HostFirewall;
import net.statemesh.node.host.HostNetworks;
import net.statemesh.node.host.IptablesExceptions;
import net.statemesh.node.host.NodeAddresses;
import net.statemesh.node.host.TableWatch;
import net.statemesh.node.host.TrafficLimits;
import net.statemesh.node.kube.LostNodes;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.network.CniConfig;
import net.statemesh.node.network.PodLinks;
import net.statemesh.node.stateful.StatefulPods;
import net.statemesh.node.trace.ConnectionLog;
import net.statemesh.node.usage.NodeUsage;
import net.statemesh.node.usage.TrafficFigures;
import net.statemesh.node.wall.PinFolder;
import net.statemesh.node.wall.PodDatapath;
import org.jspecify.annotations.Nullable;

/**
 * The pod network beside an upstream kubelet: CNI, Services, network policies, DNS and traffic counters. It does not
 * start unless every guard is in place. While it is stopped, running pods keep their connections and policies, and new
 * pods do not start.
 */
public final class NetworkService implements AutoCloseable {
    /** Serves {@code /readyz}, {@code /metrics}, {@code /egress}, {@code /traffic} and {@code /disk} at the node's mesh address. */
    public static final int STATUS_PORT = 10_275;

    /** The kubelet may learn of a pod before this service does. It retries a sandbox that fails. */
    private static final Duration POD_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Fits a relayed path over Ethernet or PPPoE. Narrower paths are handled by MSS clamping and by ICMP errors from
     * this node.
     */
    private static final int POD_MTU_BYTES = 1360;

    private static final Duration HOST_CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration DISK_INTERVAL = Duration.ofSeconds(15);
    private static final String PINS = "bpf";
    private static final String NOT_SYNCED =
            "the network service has not yet read pods and network policies from the API server.";

    private final Parts parts;
    private final NetworkConfig config;
    private final LocalPods pods = new LocalPods();
    private final PodEvents events = new PodEvents();
    private final AddressAnnouncer announcer = new AddressAnnouncer();
    private final ZoneEgress egress;
    private final NodeDns dns;
    private final Sandboxes sandboxes;
    private final PodDatapath datapath;
    private final ConnectionLog connections;
    private volatile @Nullable NodeApi currentApi;
    private volatile Object diskUse = Map.of();

    private NetworkService(NetworkConfig config, Supplier<Config> access, Path operatorSettings, Parts parts)
            throws IOException {
        this.config = config;
        this.parts = parts;
        Path state = config.stateDirectory();
        egress = parts.keep(new ZoneEgress(config.addresses(), config.egress(), operatorSettings));
        // The port also keeps a second instance from touching the state.
        dns = parts.keep(ClusterDns.listen(
                config.nodeName(),
                config.zone(),
                config.addresses().zone(),
                config.addresses().address(),
                state,
                egress::resolvers));
        sandboxes = sandboxes(state);
        // Compiling before the pods are listed would disconnect those that are running.
        Supplier<Optional<Set<String>>> unprotected = () -> pods.isListed() ? Optional.of(Set.of()) : Optional.empty();
        datapath = parts.keep(new PodDatapath(
                config.place(),
                config.perimeter(),
                state.resolve(PINS),
                sandboxes::links,
                pods::all,
                events,
                unprotected));
        datapath.failure().ifPresent(why -> {
            throw new StateMeshException(
                    NodeErrors.NETWORK,
                    why,
                    List.of(),
                    List.of("run as root on Linux 5.15 or later, with libbpf installed"));
        });
        NodeAddresses node = config.addresses();
        connections = parts.keep(ConnectionLog.start(
                state.resolve(ConnectionLog.FOLDER),
                node.pods(),
                node.address(),
                node.zone().control(),
                access));
    }

    /**
     * Starts once the mesh address exists, without waiting for the API server.
     *
     * @param access reads the node's current credentials; it may throw while there are none
     */
    public static NetworkService start(NetworkConfig config, Supplier<Config> access) throws IOException {
        return start(config, access, config.stateDirectory().resolve(OperatorSettings.FILE));
    }

    public static NetworkService start(NetworkConfig config, Supplier<Config> access, Path operatorSettings)
            throws IOException {
        Parts parts = new Parts();
        try {
            NetworkService service = new NetworkService(config, access, operatorSettings, parts);
            service.guardHost();
            service.egress.start(service::podsByAddress, service.events);
            parts.keep(new ApiConnection(config.nodeName(), access, service::subscribe));
            service.serveCni();
            service.serveStatus();
            return service;
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** Removes what a stopped service has left in the kernel and in containerd's directory. It can be repeated. */
    public static void remove(Path stateDirectory, Path cniDirectory, Ipv4Range podRange) throws IOException {
        CniConfig.remove(cniDirectory);
        NodeLinks links = new NodeLinks(podRange, POD_MTU_BYTES);
        sandboxes(stateDirectory)
                .live()
                .forEach(sandbox -> links.remove(sandbox.link().name()));
        links.removeGateway();
        PinFolder.unmount(stateDirectory.resolve(PINS));
        IptablesExceptions.remove(podRange);
        TrafficLimits.remove();
        EgressTunnel.remove();
        HostFirewall.remove();
    }

    private static Sandboxes sandboxes(Path stateDirectory) {
        return new Sandboxes(
                stateDirectory.resolve("sandboxes.json"),
                name -> LinkNames.index(name).isPresent());
    }

    public NodeUsage usage() {
        return new NodeUsage(pods::all, datapath::traffic, () -> Optional.ofNullable(currentApi));
    }

    /** Repeats a measurement of the pods' disk space, and serves it as JSON at {@code /disk}. */
    public void reportDiskUse(Function<Collection<Pod>, Object> measurement) {
        parts.keep(Daemon.start("disk-use", Set.of(StateMeshException.class), () -> {
            diskUse = measurement.apply(pods.all());
            return DISK_INTERVAL;
        }));
    }

    /** Passes on the UIDs of the pods that the kubelet should have stopped, until it has removed their sandboxes. */
    public void stopOverduePods(Consumer<Set<String>> stop) {
        OverduePods overdue = new OverduePods();
        parts.keep(Daemon.start("overdue-pods", Set.of(StateMeshException.class), () -> {
            Set<String> found = overdue.check(sandboxes.links().keySet(), pods);
            if (!found.isEmpty()) {
                stop.accept(found);
            }
            return OverduePods.INTERVAL;
        }));
    }

    /** Follows the operator's limits on traffic. */
    public void limitTraffic(Path operatorSettings) {
        TrafficLimits limits = new TrafficLimits(
                config.stateDirectory(),
                config.addresses().pods(),
                config.addresses().zone().control());
        parts.keep(TableWatch.maintain(TrafficLimits.TABLE, "traffic-limits", () -> {
            limits.follow(operatorSettings, Instant.now());
            return HOST_CHECK_INTERVAL;
        }));
    }

    /** It is synchronized, so that an older view cannot replace the one that has a new pod. */
    private synchronized void assignProjects() {
        if (!pods.isListed()) {
            return;
        }
        Map<String, String> projects = new HashMap<>();
        sandboxes
                .live()
                .forEach(sandbox -> pods.find(sandbox.podUid())
                        .ifPresent(pod -> projects.put(
                                sandbox.link().address(), pod.getMetadata().getNamespace())));
        try {
            connections.assign(projects);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Map<Ipv4Range, Optional<Pod>>> podsByAddress() {
        if (!pods.isListed()) {
            return Optional.empty();
        }
        return Optional.of(sandboxes
                .live()
                .collect(Collectors.toMap(
                        each -> Ipv4Range.of(each.link().address()),
                        each -> pods.find(each.podUid()),
                        (_, newer) -> newer)));
    }

    private void guardHost() throws IOException {
        HostFirewall firewall = new HostFirewall(config.addresses());
        firewall.install();
        blockHostNetworks();
        parts.keep(TableWatch.maintain(HostFirewall.NFT_TABLE, "host-guard", () -> {
            blockHostNetworks();
            firewall.repair();
            IptablesExceptions.ensure(config.addresses().pods());
            assignProjects();
            return HOST_CHECK_INTERVAL;
        }));
    }

    private void blockHostNetworks() throws IOException {
        datapath.block(config.egress().blocked(HostNetworks.read()));
    }

    private void subscribe(NodeApi api, Parts connection) {
        currentApi = api;
        events.sendTo(connection.keep(new EventQueue(api, config.nodeName(), Clock.systemUTC())));
        api.followPods(pods.listener(datapath::refresh));
        api.followPolicies((policies, namespaces) -> {
            egress.follow(namespaces);
            datapath.policies(policies, namespaces);
        });
        api.followNodes(LostNodes.only(all -> {
            dns.lostNodes().nodes(all);
            datapath.nodes(all);
        }));
        api.followServices((all, slices) -> {
            dns.names(true).services(all, slices);
            datapath.services(all, slices);
            announcer.follow(slices);
        });
    }

    private void serveCni() {
        NodeAddresses node = config.addresses();
        PodAddresses addresses = new PodAddresses(config.stateDirectory().resolve("addresses"), node.pods());
        addresses.keepOnly(sandboxes.live().map(Sandboxes.Sandbox::id).collect(Collectors.toSet()));
        Path socket = config.stateDirectory().resolve("cni.sock").toAbsolutePath();
        NodeLinks links = new NodeLinks(node.pods(), POD_MTU_BYTES);
        parts.keep(new PodLinks(links, addresses, socket, this::protect));
        CniConfig.write(config.cniDirectory(), socket);
    }

    private void protect(String sandboxId, String podUid, SandboxLink link) {
        boolean known = Preconditions.holdsWithin(
                POD_TIMEOUT,
                () -> datapath.isSynced()
                        && pods.find(podUid).filter(egress::knowsProjectOf).isPresent());
        Optional<Pod> pod = pods.find(podUid);
        if (!known || pod.isEmpty()) {
            String why = datapath.isSynced() && pod.isEmpty()
                    ? "no pod with the UID '" + podUid + "' is bound to this node."
                    : NOT_SYNCED;
            throw new StateMeshException(NodeErrors.NETWORK, why, List.of(), List.of());
        }
        // A kubelet finishes starting a pod before it notices the deletion.
        if (!OverduePods.mayRun(pod.get())) {
            throw new StateMeshException(NodeErrors.NETWORK, "the pod has been deleted.", List.of(), List.of());
        }
        NodeApi api = Objects.requireNonNull(currentApi);
        StatefulPods.requireCurrent(pod.get(), api);
        assignProjects(); // deletes what an earlier pod has left at this address
        datapath.protect(podUid, link);
        sandboxes.add(new Sandboxes.Sandbox(sandboxId, podUid, link));
        assignProjects();
        egress.protectSandboxes();
        announcer.announce(api, pod.get(), link.address());
    }

    private void serveStatus() throws IOException {
        Metrics metrics = parts.keep(new Metrics(parts.keep(new TrafficFigures(datapath::traffic, pods::all))));
        parts.keep(StatusPages.start(
                new InetSocketAddress(config.addresses().address().toString(), STATUS_PORT),
                Map.of(
                        Metrics.PATH,
                        metrics::page,
                        "/readyz",
                        this::readiness,
                        ZoneEgress.STATUS_PATH,
                        egress::status,
                        "/traffic",
                        () -> json(datapath.traffic()),
                        "/disk",
                        () -> json(diskUse))));
    }

    private Page readiness() {
        return datapath.isSynced() ? Page.verdict(true, "ok") : Page.verdict(false, NOT_SYNCED);
    }

    private static Page json(Object value) {
        return new Page(
                HttpURLConnection.HTTP_OK, "application/json", Json.tree(value).toString());
    }

    @Override
    public void close() {
        parts.close();
    }
}
