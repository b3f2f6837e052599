// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.gateway.plan.Forwarding;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.PeerPaths;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.WireGuardKey;

/** Keeps the WireGuard peers of the gateway's interface, each at the endpoint that its {@link Dialer} chooses. */
final class TunnelPeers {
    private final String device;
    private final WireGuardKey ownKey;
    private final Map<WireGuardKey, Dialer> dialers = new HashMap<>();
    private volatile Map<String, Endpoint> endpoints = Map.of();
    private volatile boolean silent;

    TunnelPeers(String device, WireGuardKey ownKey) {
        this.device = device;
        this.ownKey = ownKey;
    }

    Map<String, Endpoint> endpoints() {
        return endpoints;
    }

    void startAt(Map<String, Endpoint> known) {
        endpoints = known;
    }

    boolean areSilent() {
        return silent;
    }

    /** {@code poll} is true once a second. */
    void apply(Map<WireGuardKey, WireGuard.Session> present, Forwarding wanted, boolean poll) throws IOException {
        Set<WireGuardKey> keys = wanted.peers().stream()
                .map(peer -> peer.gateway().wireGuardKey())
                .collect(Collectors.toSet());
        dialers.keySet().retainAll(keys);
        Set<WireGuardKey> removed = new HashSet<>(present.keySet());
        removed.removeAll(keys);
        Map<WireGuardKey, WireGuard.PeerSettings> changes = new HashMap<>();
        Map<String, Endpoint> current = new HashMap<>();
        for (Peer peer : wanted.peers()) {
            WireGuardKey key = peer.gateway().wireGuardKey();
            Set<Ipv4Range> allowed = Set.copyOf(RegionAddresses.routed(peer.range()));
            WireGuard.Session session = present.get(key);
            Optional<Endpoint> next = Optional.empty();
            if (session == null || !session.settings().allowed().equals(allowed)) {
                dialers.remove(key);
                next = Optional.of(firstEndpoint(peer, wanted.pathsTo(peer)));
            } else if (poll) {
                next = dialers.computeIfAbsent(
                                key, _ -> new Dialer(ownKey.base64().compareTo(key.base64()) > 0))
                        .poll(session.settings().endpoint(), session.receivedBytes(), wanted.pathsTo(peer));
                next.ifPresent(_ -> removed.add(key));
            }
            next.ifPresent(endpoint -> changes.put(key, new WireGuard.PeerSettings(endpoint, allowed, true)));
            // A trial of a direct path counts only once the next poll still finds it.
            Optional.ofNullable(session)
                    .map(found -> found.settings().endpoint())
                    .ifPresent(endpoint -> current.put(peer.name(), endpoint));
        }
        WireGuard.remove(device, removed);
        WireGuard.configure(device, changes);
        if (!current.isEmpty()) {
            endpoints = current;
        }
        silent = !dialers.isEmpty() && dialers.values().stream().allMatch(Dialer::isSilent);
    }

    private Endpoint firstEndpoint(Peer peer, PeerPaths paths) {
        return Optional.ofNullable(endpoints.get(peer.name()))
                .filter(paths.all()::contains)
                .orElse(paths.direct().getFirst());
    }
}
