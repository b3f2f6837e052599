// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.RelayPorts;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.MeshJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the service needs to restart without the chain and without its peers. It is a cache, and can be deleted. */
record GatewayState(
        int format, List<ZoneEntry> registry, List<Peer> peers, Map<String, Offer> offers, RelayPorts ports) {
    static final int FORMAT = 1;
    private static final String FILE = "state.json";
    private static final Logger LOG = LoggerFactory.getLogger(GatewayState.class);

    GatewayState {
        if (format != FORMAT) {
            throw new IllegalArgumentException("it has format " + format + ", and this version reads format " + FORMAT);
        }
        registry = List.copyOf(registry);
        peers = List.copyOf(peers);
        offers = Map.copyOf(offers);
        Objects.requireNonNull(ports, "ports");
    }

    static GatewayState read(Path folder) {
        Path file = folder.resolve(FILE);
        try {
            if (Files.exists(file)) {
                return MeshJson.read(Files.readAllBytes(file), GatewayState.class);
            }
        } catch (IOException e) {
            LOG.warn("event=state-ignored file={} cause=\"{}\"", file, e.getMessage());
        }
        return new GatewayState(FORMAT, List.of(), List.of(), Map.of(), RelayPorts.NONE);
    }

    /** Returns the addresses that peers have announced and the registry lacks, by zone. */
    Map<String, List<Ipv4Range>> unregisteredAddresses() {
        Map<String, List<Ipv4Range>> addresses = new HashMap<>();
        registry.forEach(zone -> addresses.put(
                zone.name(),
                announced(zone).stream()
                        .filter(address -> !zone.addresses().contains(address))
                        .toList()));
        addresses.values().removeIf(List::isEmpty);
        return addresses;
    }

    /** Returns the peers' entries, with the addresses that they have announced. */
    List<ZoneEntry> peerEntries() {
        return registry.stream()
                .filter(zone -> peers.stream().anyMatch(peer -> peer.name().equals(zone.name())))
                .map(zone -> new ZoneEntry(
                        zone.name(), zone.region(), zone.live(), zone.ranges(), zone.gateway(), announced(zone)))
                .toList();
    }

    private List<Ipv4Range> announced(ZoneEntry zone) {
        Offer offer = offers.get(zone.name());
        return offer == null ? zone.standbys() : offer.gateways();
    }

    void store(Path folder) throws IOException {
        AtomicFile.write(folder.resolve(FILE), MeshJson.write(this), AtomicFile.OWNER_ONLY);
    }
}
