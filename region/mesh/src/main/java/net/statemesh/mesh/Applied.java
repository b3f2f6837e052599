// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.Topology;

/** What the last reconciliation found and configured. */
record Applied(Topology topology, Map<String, WireGuard.Device> devices, String implementation) {
    /** Returns the session of the first hop to a peer. */
    Optional<WireGuard.Session> session(Link link, Grant peer) {
        return Optional.ofNullable(devices.get(link.device()))
                .map(device ->
                        device.peers().get(topology.upstream(link).orElse(peer).wireGuardKey()));
    }

    /** Returns the source of each peer's authenticated packets on the direct interface. */
    Map<String, Endpoint> sources() {
        Map<String, Endpoint> sources = new HashMap<>();
        for (Grant peer : topology.peers().values()) {
            session(Link.DIRECT, peer)
                    .filter(session -> session.handshakeEpochSeconds() > 0)
                    .map(session -> session.settings().endpoint())
                    .ifPresent(source -> sources.put(peer.name(), source));
        }
        return sources;
    }
}
