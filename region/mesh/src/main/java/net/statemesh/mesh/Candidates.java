// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.distribution.Location;
import net.statemesh.mesh.distribution.Subscriptions;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.Topology;
import net.statemesh.mesh.state.MeshConfig;

/**
 * The endpoints at which each peer is tried. They are remembered, so peers find each other again without a control
 * machine.
 */
final class Candidates {
    private final Subscriptions subscriptions;
    private volatile Map<String, List<Endpoint>> known;

    Candidates(Subscriptions subscriptions, Map<String, List<Endpoint>> remembered) {
        this.subscriptions = subscriptions;
        known = remembered;
    }

    Map<String, List<Endpoint>> all() {
        return known;
    }

    List<Endpoint> of(Topology topology, Link link, Grant peer) {
        List<Endpoint> direct = known.getOrDefault(peer.name(), List.of());
        if (topology.upstream(link).isPresent()) {
            return direct.stream()
                    .map(endpoint -> new Endpoint(endpoint.host(), endpoint.port() + Link.RELAY_SLOT))
                    .toList();
        }
        return link.equals(Link.DIRECT) ? direct : List.of();
    }

    void refresh(Topology topology) {
        List<Location> own = subscriptions.locations(topology.config().name());
        Map<String, List<Endpoint>> next = new HashMap<>();
        for (Grant peer : topology.peers().values()) {
            List<Endpoint> current = peer.role() == MemberRole.CONTROL
                    ? subscriptions.resolve(Objects.requireNonNull(peer.endpoint()))
                    : ofNode(topology.config(), own, subscriptions.locations(peer.name()));
            next.put(peer.name(), current.isEmpty() ? known.getOrDefault(peer.name(), List.of()) : current);
        }
        known = next;
    }

    /**
     * The address that a node reports about itself counts only behind the same NAT, which often cannot loop packets
     * back. Otherwise any operator could direct handshakes at the hosts of another operator's network.
     */
    static List<Endpoint> ofNode(MeshConfig config, List<Location> own, List<Location> peer) {
        Set<String> ownHosts =
                own.stream().map(location -> location.observed().host()).collect(Collectors.toSet());
        return Stream.concat(
                        peer.stream()
                                .filter(location ->
                                        ownHosts.contains(location.observed().host()))
                                .map(Location::local),
                        peer.stream().map(Location::observed))
                .filter(endpoint ->
                        endpoint.address().filter(Candidates::isRemote).isPresent())
                .filter(endpoint ->
                        Ipv4Range.parse(endpoint.host()).filter(config::covers).isEmpty())
                .distinct()
                .toList();
    }

    private static boolean isRemote(InetAddress address) {
        return !(address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || address.isMulticastAddress());
    }
}
