// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.linux.WireGuard.Device;
import net.statemesh.mesh.linux.WireGuard.PeerSettings;
import net.statemesh.mesh.linux.WireGuard.Session;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.PathTable;
import net.statemesh.mesh.path.Redial;
import net.statemesh.mesh.path.Topology;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the peers of each WireGuard interface equal to the topology, and restarts silent sessions of probed peers. */
final class Tunnels {
    private static final Logger LOG = LoggerFactory.getLogger(Tunnels.class);

    private record Id(int slot, WireGuardKey peer) {}

    private final PathTable paths;
    private final Candidates candidates;
    private Map<Id, Redial> redials = Map.of();

    Tunnels(PathTable paths, Candidates candidates) {
        this.paths = paths;
        this.candidates = candidates;
    }

    /**
     * Removes every key that has no grant. It is a step of its own, so that no other failure can delay a revocation.
     */
    static void removeUngranted(Topology topology, Map<String, Device> devices) throws IOException {
        for (Map.Entry<String, Device> device : devices.entrySet()) {
            Set<WireGuardKey> ungranted =
                    new HashSet<>(device.getValue().peers().keySet());
            topology.links().stream()
                    .filter(link -> link.device().equals(device.getKey()))
                    .flatMap(link -> topology.peersOn(link).stream())
                    .forEach(peer -> ungranted.remove(peer.wireGuardKey()));
            WireGuard.remove(device.getKey(), ungranted);
            ungranted.forEach(key -> LOG.info(
                    "device={} removed key={}, which membership version={} does not grant",
                    device.getKey(),
                    key,
                    topology.version()));
        }
    }

    /** {@code poll} is true once a second, and lets {@link Redial} act. */
    void apply(Topology topology, WireGuardSecret key, Map<String, Device> devices, boolean poll) throws IOException {
        Map<Id, Redial> next = new HashMap<>();
        for (Link link : topology.links()) {
            Device device = devices.get(link.device());
            if (device == null) {
                throw new IOException(link.device() + " exists, but is not a WireGuard interface that wg can reach");
            }
            int port = topology.config().port() + link.slot();
            if (device.port() != port) {
                WireGuard.listen(link.device(), port);
            }
            if (!device.publicKey().equals(key.publicKey().base64())) {
                WireGuard.setKey(link.device(), key);
            }
            applyPeers(topology, link, device, poll, next);
        }
        redials = next;
    }

    private void applyPeers(Topology topology, Link link, Device device, boolean poll, Map<Id, Redial> next)
            throws IOException {
        Map<WireGuardKey, PeerSettings> changes = new HashMap<>();
        List<WireGuardKey> restarts = new ArrayList<>();
        for (Grant peer : topology.peersOn(link)) {
            Session session = device.peers().get(peer.wireGuardKey());
            Set<Ipv4Range> allowed = topology.allowedSources(link, peer);
            List<Endpoint> endpoints = candidates.of(topology, link, peer);
            boolean probed = paths.isProbed(peer);
            Id id = new Id(link.slot(), peer.wireGuardKey());
            Redial redial = Objects.requireNonNullElseGet(
                    redials.get(id), () -> new Redial(topology.config().name().compareTo(peer.name()) > 0));
            if (probed) {
                next.put(id, redial);
            }
            if (session == null) {
                Endpoint first = formerEndpoint(device, allowed)
                        .filter(_ -> topology.upstream(link).isEmpty())
                        .or(() -> endpoints.stream().findFirst())
                        .orElse(null);
                changes.put(peer.wireGuardKey(), new PeerSettings(first, allowed, probed));
                continue;
            }
            Optional<Endpoint> restart = poll && probed
                    ? redial.poll(
                            session.settings().endpoint(),
                            session.receivedBytes(),
                            endpoints,
                            topology.probeIntervalMillis(peer))
                    : Optional.empty();
            restart.ifPresent(_ -> restarts.add(peer.wireGuardKey()));
            if (restart.isPresent()
                    || session.settings().keepalive() != probed
                    || !session.settings().allowed().equals(allowed)) {
                changes.put(peer.wireGuardKey(), new PeerSettings(restart.orElse(null), allowed, probed));
            }
        }
        WireGuard.remove(link.device(), restarts);
        WireGuard.configure(link.device(), changes);
    }

    /** A peer that has rotated its key is still where its former key was. */
    private static Optional<Endpoint> formerEndpoint(Device device, Set<Ipv4Range> allowed) {
        return device.peers().values().stream()
                .map(Session::settings)
                .filter(settings -> settings.allowed().equals(allowed))
                .findFirst()
                .map(PeerSettings::endpoint);
    }
}
