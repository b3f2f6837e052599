// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.machine.Ipv4Range;

/**
 * The allowed zones that the registry confirms and whose ranges and keys do not conflict, and why the others are
 * refused.
 */
public record PeerSelection(List<Peer> accepted, Map<String, String> refused) {
    /**
     * The zone that selects.
     *
     * @param networks those of the gateway machine's interfaces
     */
    public record Home(String region, Peer self, List<Ipv4Range> networks) {}

    /** {@code previous} peers go first, so that a zone cannot displace one of them by copying its key. */
    public static PeerSelection of(Home home, Set<String> allowed, List<ZoneEntry> registry, List<Peer> previous) {
        Map<String, String> refused = new TreeMap<>();
        List<Peer> candidates = new ArrayList<>();
        for (String name : new TreeSet<>(allowed)) {
            ZoneEntry entry = registry.stream()
                    .filter(zone -> zone.name().equals(name))
                    .findFirst()
                    .orElse(null);
            if (entry == null || !entry.region().equals(home.region)) {
                refused.put(name, "it is not a zone of region " + home.region);
            } else if (!entry.live()
                    || entry.gateway() == null
                    || entry.ranges().isEmpty()) {
                refused.put(name, "it is not registered as a live zone with a range and a gateway");
            } else {
                candidates.add(new Peer(name, entry.ranges().getFirst(), entry.gateway()));
            }
        }
        candidates.sort(Comparator.comparing(peer -> previous.stream().noneMatch(peer::isSameZone)));
        List<Peer> taken = new ArrayList<>(List.of(home.self));
        candidates.forEach(peer -> conflict(peer, taken, home.networks)
                .ifPresentOrElse(reason -> refused.put(peer.name(), reason), () -> taken.add(peer)));
        return new PeerSelection(
                taken.stream().skip(1).sorted(Comparator.comparing(Peer::name)).toList(), refused);
    }

    private static Optional<String> conflict(Peer peer, List<Peer> taken, List<Ipv4Range> networks) {
        for (Peer other : taken) {
            if (other.range().overlaps(peer.range())) {
                return Optional.of(
                        "its range " + peer.range() + " overlaps " + other.range() + " of zone " + other.name());
            }
            if (other.gateway().wireGuardKey().equals(peer.gateway().wireGuardKey())) {
                return Optional.of("it announces the WireGuard key of zone " + other.name());
            }
        }
        try {
            List<Ipv4Range> routed = RegionAddresses.routed(peer.range());
            return Stream.concat(networks.stream(), Stream.of(peer.gateway().address()))
                    .filter(network -> routed.stream().anyMatch(network::overlaps))
                    .findFirst()
                    .map(network -> "its range " + peer.range() + " overlaps " + network
                            + ", which this gateway reaches outside the tunnel");
        } catch (StateMeshException _) {
            return Optional.of("its range " + peer.range() + " is not a private range from /10 to /16");
        }
    }
}
