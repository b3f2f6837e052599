// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.gateway.plan.Forwarding;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.linux.Interfaces;
import net.statemesh.mesh.linux.Tool;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import org.jspecify.annotations.Nullable;

/**
 * Makes the kernel forward what a {@link Forwarding} allows. Repeated calls of {@link #apply} restore what other
 * software removes. One thread uses it.
 */
public final class Tunnel {
    /** The TCP port, inside the tunnel, at which a gateway serves its offers. */
    public static final int OFFER_PORT = 21_841;

    static final int MTU_BYTES = 1420;
    /** It leaves space for a second set of IP, UDP and WireGuard headers. */
    private static final int RELAYED_MTU_BYTES = MTU_BYTES - 60;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration AUDIT_INTERVAL = Duration.ofSeconds(3);

    /**
     * The fixed settings of a gateway.
     *
     * @param range the zone's range
     * @param address the gateway's address in that range
     */
    public record Settings(String device, int port, Ipv4Range range, Ipv4Range address) {}

    private final Settings settings;
    private final WireGuardSecret key;
    private final String device;
    private @Nullable Forwarding applied;
    private final TunnelPeers peers;
    private Map<String, String> relays = Map.of();
    private long auditedNanos;
    private long polledNanos = System.nanoTime();

    /**
     * Creates the interface if it is missing. The peers and rules of an earlier process remain until {@link #apply}.
     */
    public Tunnel(Settings settings, WireGuardSecret key) throws IOException {
        this.settings = settings;
        this.key = key;
        this.device = settings.device();
        peers = new TunnelPeers(device, key.publicKey());
        ensureDevice(true);
    }

    /** The filter comes first, so that a new peer is never unfiltered and no other failure delays a revocation. */
    public void apply(Forwarding wanted) throws IOException {
        Forwarding before = applied;
        boolean audit = before == null
                || !before.peers().equals(wanted.peers())
                || System.nanoTime() - auditedNanos > AUDIT_INTERVAL.toNanos();
        applied = null;
        applyFilters(audit && !hasTables() ? null : before, wanted);
        boolean poll = !wanted.peers().isEmpty() && System.nanoTime() - polledNanos >= POLL_INTERVAL.toNanos();
        if (poll) {
            polledNanos = System.nanoTime();
        }
        if (audit || poll) {
            Map<WireGuardKey, WireGuard.Session> present = ensureDevice(before == null);
            Map<String, String> latest = relaysIn(wanted);
            // The handshake of a relayed tunnel needs the route to its relay.
            if (audit || present.isEmpty() || !latest.equals(relays)) {
                relays = latest;
                applyRoutes(wanted.peers());
            }
            peers.apply(present, wanted, poll);
        }
        if (audit) {
            auditedNanos = System.nanoTime();
        }
        applied = wanted;
    }

    /** Returns the time until {@link #apply} should check the tunnels again. */
    public Duration untilNextPoll() {
        Duration left = POLL_INTERVAL.minusNanos(System.nanoTime() - polledNanos);
        return applied == null || applied.peers().isEmpty() ? POLL_INTERVAL : left;
    }

    /** Returns the relaying zone of each peer that is not reached directly. */
    public Map<String, String> relays() {
        return relays;
    }

    /** Returns where each peer was last reached. Any thread may call it. */
    public Map<String, Endpoint> endpoints() {
        return peers.endpoints();
    }

    /** Lets new tunnels start at the {@link #endpoints} of another candidate. */
    public void startAt(Map<String, Endpoint> endpoints) {
        peers.startAt(endpoints);
    }

    /** Returns whether there are tunnels, and none of them receives anything. Any thread may call it. */
    public boolean isSilent() {
        return peers.areSilent();
    }

    private static boolean hasTables() throws IOException {
        String tables = Tool.run("nft list tables");
        return tables.contains(GatewayFilter.TABLE) && tables.contains(TransitFilter.TABLE);
    }

    private void applyFilters(@Nullable Forwarding before, Forwarding wanted) throws IOException {
        if (!wanted.equals(before)) {
            String transit = TransitFilter.script(settings, wanted);
            boolean same = before != null && transit.equals(TransitFilter.script(settings, before));
            Tool.run("nft -f -", GatewayFilter.script(settings, wanted) + (same ? "" : transit));
        }
    }

    private Map<String, String> relaysIn(Forwarding wanted) {
        Map<String, String> found = new HashMap<>();
        wanted.paths()
                .forEach((zone, paths) -> Optional.ofNullable(endpoints().get(zone))
                        .map(paths.relayed()::get)
                        .ifPresent(relay -> found.put(zone, relay)));
        return found;
    }

    /** Removes the interface and the table. The process must have stopped. */
    public static void remove(String device) throws IOException {
        if (WireGuard.read(device).containsKey(device)) {
            Tool.run("ip link delete " + device);
        }
        Tool.run("nft -f -", GatewayFilter.REMOVAL + TransitFilter.REMOVAL);
    }

    /** Returns the IPv4 networks that this machine is attached to. */
    public static List<Ipv4Range> hostNetworks() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(each -> each.getInterfaceAddresses().stream())
                .flatMap(address ->
                        Ipv4Range.around(address.getAddress().getHostAddress() + "/" + address.getNetworkPrefixLength())
                                .stream())
                .toList();
    }

    private Map<WireGuardKey, WireGuard.Session> ensureDevice(boolean configure) throws IOException {
        WireGuard.Device found = WireGuard.read(device).get(device);
        if (found == null) {
            Interfaces.create(device);
        }
        if (found == null || !found.publicKey().equals(key.publicKey().base64())) {
            WireGuard.setKey(device, key);
        }
        if (found == null || configure) {
            Files.writeString(Path.of("/proc/sys/net/ipv4/conf", device, "forwarding"), "1\n");
            Tool.ipBatch(List.of(
                    "address replace " + RegionAddresses.tunnel(settings.range()) + " dev " + device,
                    "link set " + device + " mtu " + MTU_BYTES + " up"));
        }
        if (found == null || found.port() != settings.port()) {
            WireGuard.listen(device, settings.port());
        }
        return found == null ? Map.of() : found.peers();
    }

    private void applyRoutes(List<Peer> zones) throws IOException {
        Map<String, Integer> stale = new HashMap<>();
        Tool.json("ip -4 -json route show dev " + device)
                .forEach(route -> stale.put(
                        route.path("dst").asText(), route.findPath("mtu").asInt(MTU_BYTES)));
        List<String> commands = new ArrayList<>();
        for (Peer peer : zones) {
            int mtu = relays.containsKey(peer.name()) ? RELAYED_MTU_BYTES : MTU_BYTES;
            for (Ipv4Range range : RegionAddresses.routed(peer.range())) {
                if (!Objects.equals(stale.remove(range.toString()), mtu)) {
                    commands.add("route replace " + range + " dev " + device + " src "
                            + RegionAddresses.tunnel(settings.range()) + " mtu " + mtu);
                }
            }
        }
        stale.keySet().forEach(range -> commands.add("route delete " + range + " dev " + device));
        Tool.ipBatch(commands);
    }
}
