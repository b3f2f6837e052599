// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.Rbac;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.host.HostNetworks;
import net.statemesh.node.host.TableWatch;
import net.statemesh.zone.queue.WorkQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a control or edge machine forward the Internet traffic of pods. The kernel keeps the last configuration while
 * this is closed or cannot read the API.
 */
public final class EgressGateway implements AutoCloseable {
    private static final String NAME = "statemesh-egress";
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration MIN_PAUSE = Duration.ofMillis(100);
    private static final long AUDIT_MILLIS = 2_000;
    private static final long USUAL_TABLE_ENTRIES = 65_536;
    private static final Path NETFILTER = Path.of("/proc/sys/net/netfilter");
    private static final Logger LOG = LoggerFactory.getLogger(EgressGateway.class);

    /** Learns the project of each pod address before the gateway admits it. */
    @FunctionalInterface
    public interface Owners {
        void assign(Map<String, String> projectByPodAddress) throws IOException;
    }

    private final Parts parts = new Parts();
    private final WorkQueue<String> wakeups = new WorkQueue<>();
    private final ForwardedBytes forwarded = new ForwardedBytes();
    private final AtomicBoolean tableIsLost = new AtomicBoolean();
    private final ZoneAddresses zone;
    private final Ipv4Range address;
    private final Owners owners;
    private final DatagramSocket socket;
    private final GatewayWatches watches;
    private @Nullable GatewayPlan installed;
    private long nextAuditMillis = ZoneEgress.nowMillis();
    private long nextAnnouncementMillis = ZoneEgress.nowMillis();

    /** The mesh address {@code address} must exist. */
    public EgressGateway(ZoneAddresses zone, Ipv4Range address, KubernetesClient client, Owners owners)
            throws IOException {
        this.zone = zone;
        this.address = address;
        this.owners = owners;
        socket = parts.keep(new DatagramSocket(Announcement.at(address)));
        watches = parts.keep(new GatewayWatches(client, zone, () -> wakeups.add(NAME)));
        parts.keep(TableWatch.start(EgressTunnel.TABLE, () -> {
            tableIsLost.set(true);
            wakeups.add(NAME);
        }));
        Daemon loop = Daemon.start("egress-gateway", Set.of(IOException.class, StateMeshException.class), this::turn);
        parts.keep(loop::closeAndWait);
    }

    /** Returns what a gateway needs besides the permissions of a router. */
    public static List<HasMetadata> roles() {
        return Stream.of(
                        Rbac.clusterRole(NAME, List.of(SystemNames.INGRESS_GROUP), Rbac.watch("", "namespaces")),
                        Rbac.role(
                                SystemNames.NAMESPACE,
                                NAME,
                                SystemNames.INGRESS_GROUP,
                                Rbac.only(
                                        Rbac.watch("", "configmaps"),
                                        EgressSettings.NAME,
                                        SystemNames.ZONE_CONFIG_MAP)))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the bytes that pods have sent since the previous call, by {@code PROJECT/POD}. */
    public Map<String, Long> takeForwardedBytes() {
        return forwarded.take();
    }

    private Duration turn() throws IOException, InterruptedException {
        wakeups.next();
        boolean idle = false;
        try {
            if (watches.knowsSettings()) {
                Optional<EgressSettings> settings = watches.settings();
                if (settings.isPresent()) {
                    serve(settings.get());
                } else {
                    disable();
                    idle = true;
                }
            }
        } finally {
            if (!idle) {
                wakeups.addAfter(NAME, INTERVAL);
            }
        }
        return MIN_PAUSE;
    }

    private void disable() throws IOException {
        watches.pause();
        installed = null;
        if (EgressTunnel.exists()) {
            EgressTunnel.remove();
        }
        owners.assign(Map.of());
    }

    private void serve(EgressSettings settings) throws IOException {
        GatewayWatches.Snapshot known = watches.snapshot().orElse(null);
        if (known == null) {
            return;
        }
        GatewayPlan plan = new GatewayPlan(
                settings,
                known.zone(),
                known.senders(),
                HostNetworks.read(),
                EgressTunnel.machineIsRouter(),
                isFull(),
                projectLimits());
        long now = ZoneEgress.nowMillis();
        if (tableIsLost.getAndSet(false) || !plan.equals(installed) || now >= nextAuditMillis) {
            apply(plan);
            nextAuditMillis = now + AUDIT_MILLIS;
        }
        if (now >= nextAnnouncementMillis) {
            announce(plan);
            nextAnnouncementMillis = now + INTERVAL.toMillis() / 2;
        }
    }

    /** Counters that grew under an unknown plan, such as that of an earlier process, are charged to nobody. */
    private void apply(GatewayPlan plan) throws IOException {
        GatewayPlan before = installed;
        installed = null;
        boolean intact = EgressTunnel.isIntact();
        if (intact && before != null) {
            forwarded.sample(ForwardedBytes.read(), before.senders().pods());
        }
        if (!intact || !plan.equals(before)) {
            owners.assign(plan.senders().projectsByAddress());
            EgressTunnel.install(zone, address, plan.chains());
            EgressTunnel.forwardReplies(true);
        }
        if (!intact || before == null) {
            forwarded.sample(ForwardedBytes.read(), Map.of());
        }
        plan.routes().replace(PolicyRoutes.read());
        if (before == null || before.isFull() != plan.isFull() || !before.held().equals(plan.held())) {
            LOG.info("event=forwarding fixedAddresses={} acceptsConnections={}", plan.held(), !plan.isFull());
        }
        installed = plan;
    }

    private void announce(GatewayPlan plan) {
        byte[] bytes = new Announcement(plan.held()).encode();
        for (Ipv4Range node : plan.senders().nodes().keySet()) {
            try {
                socket.send(new DatagramPacket(bytes, bytes.length, Announcement.at(node)));
            } catch (IOException e) {
                LOG.debug("node={} is unreachable", node, e);
            }
        }
    }

    /** Half of the connection tracking table remains for the machine's own services. */
    private static boolean isFull() throws IOException {
        return Files.exists(NETFILTER.resolve("nf_conntrack_max"))
                && number("nf_conntrack_count") > number("nf_conntrack_max") / 2;
    }

    /** The setting is missing until the first rules have loaded the kernel module. */
    private static ProjectLimits projectLimits() throws IOException {
        return new ProjectLimits(
                Files.exists(NETFILTER.resolve("nf_conntrack_max")) ? number("nf_conntrack_max") : USUAL_TABLE_ENTRIES);
    }

    private static long number(String setting) throws IOException {
        return Long.parseLong(Files.readAllLines(NETFILTER.resolve(setting)).getFirst());
    }

    @Override
    public void close() {
        parts.close();
    }
}
