// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionNames;
import net.statemesh.directory.BoundedHttp;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.kube.ZoneWriter;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.gateway.plan.BoundedOffer;
import net.statemesh.gateway.plan.FailoverPlan;
import net.statemesh.gateway.plan.Forwarding;
import net.statemesh.gateway.plan.LocalZone;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.PeerPaths;
import net.statemesh.gateway.plan.PeerSelection;
import net.statemesh.gateway.plan.PeerStatus;
import net.statemesh.gateway.plan.ProjectLinks;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.gateway.plan.RemoteZone;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.MeshJson;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Combines the local zone, the registry and the peers' offers, and configures the kernel with the result. */
final class Peering implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Peering.class);

    /** What a standby needs to continue the active gateway's work. */
    record Snapshot(GatewayState state, List<String> connected, Map<String, Endpoint> endpoints) {}

    /** Everything that the offers depend on. */
    private record Offered(LocalZone local, List<Peer> peers, List<Ipv4Range> gateways, List<String> transit) {}

    private final GatewayConfig config;
    private final Peer self;
    private final Tunnel tunnel;
    private final Runnable changed;
    private final BoundedHttp http = new BoundedHttp();
    private final Map<Peer, PeerSession> sessions = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> omitted = new HashMap<>();
    private volatile GatewayState state;
    private volatile Map<String, DocumentServer.Document> offers = Map.of();
    private volatile List<String> connectedElsewhere = List.of();
    private @Nullable Offered offered;
    private Map<String, PeerStatus> logged = Map.of();
    private boolean closed;

    Peering(GatewayConfig config, GatewayKeys keys, GatewayState saved, Runnable changed) throws IOException {
        this.config = config;
        this.changed = changed;
        Tunnel.Settings settings = config.tunnel();
        self = new Peer(config.zone(), settings.range(), keys.endpoint(settings.address(), settings.port()));
        tunnel = new Tunnel(settings, keys.wireGuard());
        state = saved;
    }

    GatewayState state() {
        return state;
    }

    /** Returns the zones that respond with a valid offer. */
    List<String> connected() {
        return sessions.isEmpty()
                ? connectedElsewhere
                : sessions.values().stream()
                        .flatMap(session -> session.current().currentOffer().stream())
                        .map(Offer::zone)
                        .sorted()
                        .toList();
    }

    Optional<DocumentServer.Document> offerFor(String tunnelAddress) {
        return Optional.ofNullable(offers.get(tunnelAddress));
    }

    Tunnel tunnel() {
        return tunnel;
    }

    Snapshot snapshot() {
        return new Snapshot(state, connected(), tunnel.endpoints());
    }

    /** Takes the active gateway's state. Returns false if this machine has tunnels of its own. */
    synchronized boolean adopt(Snapshot snapshot) {
        if (offered == null) {
            state = snapshot.state;
            connectedElsewhere = snapshot.connected;
            tunnel.startAt(snapshot.endpoints);
        }
        return offered == null;
    }

    /** Closes the tunnels. Those of an earlier process remain until another candidate has {@code replaced} this one. */
    synchronized void standBy(boolean replaced) throws IOException {
        requireOpen();
        sessions.values().forEach(PeerSession::close);
        sessions.clear();
        if (replaced || offered != null) {
            offers = Map.of();
            tunnel.apply(Forwarding.NOTHING);
            offered = null;
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the region service is closed");
        }
    }

    /** Returns what the API should hold now. One thread calls it. */
    synchronized ZoneWriter.Wanted reconcile(
            LocalZone local, List<ZoneEntry> registry, List<Ipv4Range> gateways, Map<String, Integer> transitMegabits)
            throws IOException {
        requireOpen();
        connectedElsewhere = List.of();
        PeerSelection selection = PeerSelection.of(
                new PeerSelection.Home(config.region(), self, Tunnel.hostNetworks()),
                local.allowedZones(),
                registry,
                state.peers());
        List<Peer> peers = selection.accepted();
        Map<String, RemoteZone> zones = remoteZones(selection);
        ProjectLinks links = new ProjectLinks(local, zones);
        FailoverPlan failover = FailoverPlan.of(local, zones, config.tunnel().address(), state.ports());
        Map<String, Offer> received = new HashMap<>();
        zones.forEach((name, zone) -> zone.offer().ifPresent(offer -> received.put(name, offer)));
        tunnel.apply(new Forwarding(
                peers,
                links.links(),
                local.failover(),
                failover.ports(),
                PeerPaths.of(self.range(), peers, registry, received),
                transitMegabits));
        // Polling starts only now, because a request without the route and the filter would leave in clear text.
        sessions.values().forEach(PeerSession::start);
        // A tunnel passes through one relay at most.
        List<String> transit = connected().stream()
                .filter(zone ->
                        transitMegabits.containsKey(zone) && !tunnel.relays().containsKey(zone))
                .limit(RegionNames.MAX_PEERS)
                .toList();
        Offered latest = new Offered(local, peers, gateways, transit);
        if (!latest.equals(offered)) {
            offers = peers.stream()
                    .collect(Collectors.toMap(
                            peer -> RegionAddresses.tunnel(peer.range()).toString(),
                            peer -> offer(latest, peer.name())));
            offered = latest;
        }
        state = new GatewayState(GatewayState.FORMAT, registry, peers, received, failover.ports());
        Map<String, Map<String, PeerStatus>> statuses = new HashMap<>(links.statuses());
        statuses.put(SystemNames.NAMESPACE, report(zones));
        return new ZoneWriter.Wanted(links.links(), statuses, failover.hosts());
    }

    private DocumentServer.Document offer(Offered from, String peer) {
        List<String> relaysTo = from.transit.stream()
                .filter(zone -> from.transit.contains(peer) && !zone.equals(peer))
                .toList();
        BoundedOffer bounded =
                BoundedOffer.of(from.local.offerTo(peer).withPaths(from.gateways, relaysTo), Offer.MAX_BYTES);
        Set<String> projects = bounded.omittedProjects();
        if (!projects.equals(omitted.put(peer, projects)) && !projects.isEmpty()) {
            LOG.warn(
                    "event=projects-not-offered zone={} projects=\"{}\" limitBytes={}",
                    peer,
                    projects,
                    Offer.MAX_BYTES);
        }
        return new DocumentServer.Document(MeshJson.write(bounded.offer()));
    }

    private Map<String, RemoteZone> remoteZones(PeerSelection selection) {
        sessions.forEach((peer, session) -> {
            if (selection.accepted().stream().noneMatch(peer::isSameZone)) {
                session.close();
                sessions.remove(peer);
            }
        });
        Map<String, RemoteZone> zones = new TreeMap<>();
        selection.refused().forEach((name, reason) -> zones.put(name, RemoteZone.refused(reason)));
        for (Peer peer : selection.accepted()) {
            Optional<Offer> saved = Optional.ofNullable(state.offers().get(peer.name()))
                    .filter(_ -> state.peers().stream().anyMatch(peer::isSameZone));
            Peer known = sessions.keySet().stream()
                    .filter(peer::isSameZone)
                    .findFirst()
                    .orElse(peer);
            zones.put(
                    peer.name(),
                    sessions.computeIfAbsent(known, _ -> new PeerSession(peer, saved, http, changed))
                            .current());
        }
        return zones;
    }

    private Map<String, PeerStatus> report(Map<String, RemoteZone> zones) {
        Map<String, PeerStatus> statuses = new TreeMap<>();
        zones.forEach((name, zone) -> {
            String relay = tunnel.relays().get(name);
            PeerStatus status = relay != null && zone.currentOffer().isPresent()
                    ? PeerStatus.of(PeerStatus.State.CONNECTED, "zone " + relay + " relays the traffic")
                    : zone.status();
            statuses.put(name, status);
            if (!status.equals(logged.get(name))) {
                LOG.info("event=peer-changed zone={} state={} reason=\"{}\"", name, status.state(), status.reason());
            }
        });
        logged = statuses;
        return statuses;
    }

    @Override
    public synchronized void close() {
        closed = true;
        sessions.values().forEach(PeerSession::close);
        http.close();
    }
}
