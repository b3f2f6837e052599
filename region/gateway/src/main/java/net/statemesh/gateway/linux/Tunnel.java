// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private static final int MTU_BYTES = 1420;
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
    private long auditedNanos;

    /**
     * Creates the interface if it is missing. The peers and rules of an earlier process remain until {@link #apply}.
     */
    public Tunnel(Settings settings, WireGuardSecret key) throws IOException {
        this.settings = settings;
        this.key = key;
        this.device = settings.device();
        ensureDevice(true);
    }

    /** The filter comes first, so that a new peer is never unfiltered and no other failure delays a revocation. */
    public void apply(Forwarding wanted) throws IOException {
        Forwarding before = applied;
        boolean audit = before == null
                || !before.peers().equals(wanted.peers())
                || System.nanoTime() - auditedNanos > AUDIT_INTERVAL.toNanos();
        applied = null;
        if (!wanted.equals(before) || (audit && !Tool.run("nft list tables").contains(GatewayFilter.TABLE))) {
            Tool.run("nft -f -", GatewayFilter.script(settings, wanted));
        }
        if (audit) {
            applyPeers(ensureDevice(before == null), wanted.peers());
            applyRoutes(wanted.peers());
            auditedNanos = System.nanoTime();
        }
        applied = wanted;
    }

    /** Removes the interface and the table. The process must have stopped. */
    public static void remove(String device) throws IOException {
        if (WireGuard.read(device).containsKey(device)) {
            Tool.run("ip link delete " + device);
        }
        Tool.run("nft -f -", GatewayFilter.REMOVAL);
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

    private void applyPeers(Map<WireGuardKey, WireGuard.Session> present, List<Peer> peers) throws IOException {
        Map<WireGuardKey, WireGuard.PeerSettings> wanted = new HashMap<>();
        peers.forEach(peer -> wanted.put(
                peer.gateway().wireGuardKey(),
                new WireGuard.PeerSettings(
                        Endpoint.parse(peer.gateway().authority()),
                        Set.copyOf(RegionAddresses.routed(peer.range())),
                        true)));
        WireGuard.remove(
                device,
                present.keySet().stream()
                        .filter(peer -> !wanted.containsKey(peer))
                        .toList());
        present.forEach((peer, session) -> wanted.remove(peer, session.settings()));
        WireGuard.configure(device, wanted);
    }

    private void applyRoutes(List<Peer> peers) throws IOException {
        Set<String> stale =
                new HashSet<>(Tool.json("ip -4 -json route show dev " + device).findValuesAsText("dst"));
        List<String> commands = new ArrayList<>();
        for (Peer peer : peers) {
            for (Ipv4Range range : RegionAddresses.routed(peer.range())) {
                if (!stale.remove(range.toString())) {
                    commands.add("route replace " + range + " dev " + device + " src "
                            + RegionAddresses.tunnel(settings.range()));
                }
            }
        }
        stale.forEach(range -> commands.add("route delete " + range + " dev " + device));
        Tool.ipBatch(commands);
    }
}
