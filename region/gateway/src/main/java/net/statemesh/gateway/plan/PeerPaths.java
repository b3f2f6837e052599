// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Endpoint;

/**
 * The WireGuard endpoints at which a peer may be reached.
 *
 * @param direct its gateway candidates, starting with the one that was last active
 * @param relayed endpoints inside the tunnels to other zones, with the names of those zones
 */
public record PeerPaths(List<Endpoint> direct, Map<Endpoint, String> relayed) {
    private static final int MAX_RELAYS = 8;
    private static final List<Ipv4Range> NOT_ROUTABLE = Stream.of(
                    "0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
            .map(Ipv4Range::of)
            .toList();

    /** Returns the paths by peer. {@code offers} are the peers' last valid ones, and {@code home} is this zone's range. */
    public static Map<String, PeerPaths> of(
            Ipv4Range home, List<Peer> peers, List<ZoneEntry> registry, Map<String, Offer> offers) {
        List<Ipv4Range> excluded = new ArrayList<>(NOT_ROUTABLE);
        excluded.add(home);
        peers.forEach(peer -> excluded.addAll(RegionAddresses.routed(peer.range())));
        Map<String, PeerPaths> paths = new HashMap<>();
        for (Peer peer : peers) {
            Stream<Ipv4Range> others = Stream.concat(
                            Stream.ofNullable(offers.get(peer.name())).flatMap(offer -> offer.gateways().stream()),
                            registry.stream()
                                    .filter(zone -> zone.name().equals(peer.name()))
                                    .flatMap(zone -> zone.addresses().stream()))
                    .filter(address -> excluded.stream().noneMatch(range -> range.contains(address)));
            List<Endpoint> direct = Stream.concat(
                            others, Stream.of(peer.gateway().address()))
                    .distinct()
                    .map(address ->
                            new Endpoint(address.toString(), peer.gateway().port()))
                    .toList();
            paths.put(peer.name(), new PeerPaths(direct, relays(peer, peers, offers)));
        }
        return paths;
    }

    private static Map<Endpoint, String> relays(Peer target, List<Peer> peers, Map<String, Offer> offers) {
        return peers.stream()
                .filter(relay -> !relay.equals(target)
                        && Stream.ofNullable(offers.get(relay.name()))
                                .anyMatch(offer -> offer.relaysTo().contains(target.name())))
                .limit(MAX_RELAYS)
                .collect(Collectors.toMap(
                        relay -> new Endpoint(
                                RegionAddresses.tunnel(relay.range()).toString(),
                                RegionAddresses.transitPort(target.range())),
                        Peer::name));
    }

    /** Returns all endpoints in the order in which they are tried. */
    public List<Endpoint> all() {
        return Stream.concat(direct.stream(), relayed.keySet().stream().sorted(Comparator.comparing(Endpoint::host)))
                .toList();
    }
}
