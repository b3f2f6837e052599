// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.List;
import java.util.Map;
import net.statemesh.mesh.membership.Endpoint;

/**
 * Everything that the gateway's kernel lets through.
 *
 * @param served the local applications that their partner zone's routers may reach
 * @param paths where each peer may be reached
 * @param transitMegabits the zones between which this one relays, with the rate per second that each may send
 */
public record Forwarding(
        List<Peer> peers,
        List<ProjectLinks.Link> links,
        List<Offer.Failover> served,
        RelayPorts relays,
        Map<String, PeerPaths> paths,
        Map<String, Integer> transitMegabits) {
    public static final Forwarding NOTHING = new Forwarding(List.of(), List.of(), List.of(), RelayPorts.NONE);

    public Forwarding(List<Peer> peers, List<ProjectLinks.Link> links, List<Offer.Failover> served, RelayPorts relays) {
        this(peers, links, served, relays, Map.of(), Map.of());
    }

    public PeerPaths pathsTo(Peer peer) {
        return paths.getOrDefault(
                peer.name(), new PeerPaths(List.of(Endpoint.parse(peer.gateway().authority())), Map.of()));
    }
}
