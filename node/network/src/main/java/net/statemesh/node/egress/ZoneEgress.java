// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.event.EventSink;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.NodeAddresses;
import net.statemesh.node.host.TableWatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes the Internet traffic of a node's pods to gateways, if the operator or a fixed address requires it. The kernel
 * keeps doing so after this is closed.
 */
public final class ZoneEgress implements AutoCloseable {
    /** This page of the network service succeeds while a gateway responds. */
    public static final String STATUS_PATH = "/egress";

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final long WARNING_INTERVAL_MILLIS = 60_000;
    private static final Logger LOG = LoggerFactory.getLogger(ZoneEgress.class);

    private final Parts parts = new Parts();
    private final NodeAddresses node;
    private final List<Ipv4Range> local;
    private final Path settings;
    private final GatewayChoice gateways;
    private volatile boolean allPods;
    private volatile @Nullable Supplier<List<Namespace>> namespaces;
    private Supplier<Optional<Map<Ipv4Range, Optional<Pod>>>> sandboxes = Optional::empty;
    private @Nullable NodePlan installed;
    private long nextWarningMillis = nowMillis() + 2 * GatewayChoice.SILENCE_MILLIS;

    /** {@code settings} is the file with the {@link OperatorSettings}. */
    public ZoneEgress(NodeAddresses node, EgressRules rules, Path settings) {
        this.node = node;
        this.settings = settings;
        local = EgressRules.internalParts(rules.allowed());
        gateways = new GatewayChoice(node);
        allPods = operatorRequiresIt();
    }

    /** {@code running} returns the pod of each sandbox by its address, once the node's pods are listed. */
    public synchronized void start(Supplier<Optional<Map<Ipv4Range, Optional<Pod>>>> running, EventSink events)
            throws IOException {
        sandboxes = running;
        DatagramSocket socket = parts.keep(new DatagramSocket(Announcement.at(node.address())));
        Daemon listener = Daemon.start("egress-gateways", Set.of(IOException.class), () -> receive(socket));
        parts.keep(listener::closeAndWait);
        parts.keep(TableWatch.maintain(EgressTunnel.TABLE, "egress-routes", () -> {
            reconcile();
            warn(events);
            return INTERVAL;
        }));
    }

    public void follow(Supplier<List<Namespace>> watched) {
        namespaces = watched;
    }

    /** A pod must not start before its namespace shows whether it has a fixed address. */
    public boolean knowsProjectOf(Pod pod) {
        return !addressesOf(Set.of(pod.getMetadata().getNamespace())).isEmpty();
    }

    /** Routes a new sandbox before its first packet, or throws. */
    public void protectSandboxes() {
        try {
            reconcile();
        } catch (IOException | StateMeshException e) {
            throw new StateMeshException(
                    NodeErrors.NETWORK,
                    "egress through the zone cannot be set up: " + e.getMessage(),
                    "check that the node's kernel has the module vxlan");
        }
    }

    /** Returns the DNS servers for external names, unless pods may use those of the machine. */
    public Optional<List<String>> resolvers() {
        return allPods ? Optional.of(gateways.resolvers(nowMillis())) : Optional.empty();
    }

    public Page status() {
        boolean responds = !gateways.live(Optional.empty(), nowMillis()).isEmpty();
        return Page.verdict(responds, responds ? "ok" : "no gateway responds");
    }

    private Duration receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[Announcement.MAX_BYTES], Announcement.MAX_BYTES);
        socket.receive(packet);
        // Routers relay the datagrams of visitors from other ports of the same addresses.
        if (packet.getPort() == Announcement.PORT) {
            Announcement.decode(ByteBuffer.wrap(packet.getData(), 0, packet.getLength()))
                    .ifPresent(heard ->
                            gateways.announced(Ipv4Range.of(packet.getAddress().getHostAddress()), heard, nowMillis()));
        }
        return Duration.ZERO;
    }

    private synchronized void reconcile() throws IOException {
        allPods = operatorRequiresIt();
        NodePlan before = installed;
        Map<Ipv4Range, Ipv4Range> previous = before != null
                ? before.fixed()
                : EgressTunnel.exists() ? NodePlan.fixedIn(PolicyRoutes.read()) : Map.of();
        Optional<Map<Ipv4Range, Optional<Pod>>> running = namespaces == null ? Optional.empty() : sandboxes.get();
        NodePlan plan = new NodePlan(
                node, local, allPods, running.map(pods -> fixed(pods, previous)).orElse(previous));
        if (plan.isEmpty() && (running.isEmpty() || plan.equals(before))) {
            return;
        }
        installed = null;
        if (plan.isEmpty()) {
            EgressTunnel.remove();
        } else {
            if (!plan.equals(before) || !EgressTunnel.isIntact()) {
                EgressTunnel.install(node.zone(), node.address(), plan.chains());
            }
            PolicyRoutes present = PolicyRoutes.read();
            plan.routes(present, gateways, nowMillis()).replace(present);
        }
        installed = plan;
    }

    /** A sandbox that outlives its Pod or its namespace keeps its route. */
    private Map<Ipv4Range, Ipv4Range> fixed(Map<Ipv4Range, Optional<Pod>> running, Map<Ipv4Range, Ipv4Range> previous) {
        Map<String, Optional<Ipv4Range>> addresses = addressesOf(running.values().stream()
                .flatMap(Optional::stream)
                .map(pod -> pod.getMetadata().getNamespace())
                .collect(Collectors.toSet()));
        Map<Ipv4Range, Ipv4Range> fixed = new HashMap<>();
        running.forEach((sandbox, pod) -> addresses
                .getOrDefault(
                        pod.map(known -> known.getMetadata().getNamespace()).orElse(""),
                        Optional.ofNullable(previous.get(sandbox)))
                .ifPresent(address -> fixed.put(sandbox, address)));
        return fixed;
    }

    private Map<String, Optional<Ipv4Range>> addressesOf(Set<String> projects) {
        return Stream.ofNullable(namespaces)
                .flatMap(watched -> watched.get().stream())
                .filter(each -> projects.contains(each.getMetadata().getName()))
                .collect(Collectors.toMap(
                        each -> each.getMetadata().getName(), EgressSettings::fixedAddress, (_, later) -> later));
    }

    private synchronized void warn(EventSink events) {
        NodePlan plan = installed;
        long now = nowMillis();
        if (plan == null || plan.isEmpty()) {
            nextWarningMillis = now + GatewayChoice.SILENCE_MILLIS;
        } else if (now >= nextWarningMillis) {
            sandboxes.get().orElse(Map.of()).forEach((sandbox, pod) -> {
                Optional<Ipv4Range> fixed = Optional.ofNullable(plan.fixed().get(sandbox));
                if (pod.isPresent()
                        && (plan.allPods() || fixed.isPresent())
                        && gateways.live(fixed, now).isEmpty()) {
                    nextWarningMillis = now + WARNING_INTERVAL_MILLIS;
                    events.warning(
                            pod.get(),
                            Reason.CONNECTION_REFUSED,
                            "The pod's Internet traffic must leave through the zone, but no gateway "
                                    + fixed.map(address -> "holds the address " + address)
                                            .orElse("responds") + ". Ask the zone's administrator.");
                }
            });
        }
    }

    private boolean operatorRequiresIt() {
        try {
            return OperatorSettings.read(settings).egressThroughZone();
        } catch (IOException e) {
            if (!allPods) {
                LOG.warn("pods use egress through the zone while {} cannot be read: {}", settings, e.getMessage());
            }
            return true;
        }
    }

    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        parts.close();
    }
}
