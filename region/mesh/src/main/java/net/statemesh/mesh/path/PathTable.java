// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.mesh.membership.Grant;

/** The paths to all peers that are being probed. Peers are identified by their mesh addresses. It is thread-safe. */
public final class PathTable {
    private static final long MICROS_PER_MILLI = 1_000;
    private static final long DEMAND_LASTS_MICROS = 60_000_000;
    /** Traffic to further nodes stays on a relay. */
    private static final int MAX_DEMANDED_PEERS = 512;

    @FunctionalInterface
    public interface Sender {
        void send(int peer, Link link, Probe probe);
    }

    private final Map<Integer, PeerPaths> probed = new HashMap<>();
    private final Map<Integer, Long> ownDemandMicros = new HashMap<>();
    private final Map<Integer, Long> anyDemandMicros = new HashMap<>();
    private Topology topology;
    private List<Integer> always = List.of();
    private int mtuCeiling = MtuSearch.MAX;

    public PathTable(Topology topology) {
        this.topology = topology;
        update(topology);
    }

    public synchronized void update(Topology next) {
        topology = next;
        always = next.peers().values().stream()
                .filter(peer -> !next.probesOnDemand() || peer.endpoint() != null)
                .map(peer -> peer.address().first())
                .toList();
        anyDemandMicros.keySet().retainAll(next.peers().keySet());
        probed.values().forEach(paths -> paths.retain(next));
    }

    /** Limits MTU probes to the size that this machine can send unfragmented. */
    public synchronized void limitMtu(int ceiling) {
        mtuCeiling = Math.max(MtuSearch.BASE, ceiling);
    }

    /** Records that this machine has traffic for a peer. */
    public synchronized void demand(int peer, long nowMicros) {
        ownDemandMicros.put(peer, nowMicros);
        admit(peer, nowMicros);
    }

    public synchronized void tick(long nowMicros, Sender sender) {
        ownDemandMicros.values().removeIf(at -> nowMicros - at > DEMAND_LASTS_MICROS);
        anyDemandMicros.values().removeIf(at -> nowMicros - at > DEMAND_LASTS_MICROS);
        Set<Integer> wanted = new HashSet<>(always);
        wanted.addAll(anyDemandMicros.keySet());
        probed.keySet().retainAll(wanted);
        for (int peer : wanted) {
            long intervalMicros = MICROS_PER_MILLI
                    * topology.probeIntervalMillis(
                            Objects.requireNonNull(topology.peers().get(peer)));
            // The offset spreads the peers of a large zone over the interval.
            PeerPaths paths = probed.computeIfAbsent(
                    peer, _ -> new PeerPaths(nowMicros + Math.floorMod(peer * MICROS_PER_MILLI, intervalMicros)));
            Probe.Kind kind = ownDemandMicros.containsKey(peer) ? Probe.Kind.DEMAND : Probe.Kind.REQUEST;
            for (Probe probe : paths.probes(topology.links(), kind, nowMicros, intervalMicros, mtuCeiling)) {
                sender.send(peer, topology.link(probe.pathId()).orElseThrow(), probe);
            }
        }
    }

    /** Returns whether the routes may have to change. */
    public synchronized boolean received(int peer, Probe probe, long nowMicros, Sender sender) {
        Link link = topology.link(probe.pathId()).orElse(null);
        if (link == null || !topology.peers().containsKey(peer)) {
            return false;
        }
        if (probe.kind() == Probe.Kind.REPLY) {
            PeerPaths paths = probed.get(peer);
            return paths != null && paths.replied(link, probe, nowMicros);
        }
        if (probe.kind() == Probe.Kind.DEMAND) {
            admit(peer, nowMicros);
        }
        sender.send(peer, link, probe.reply());
        return false;
    }

    public synchronized boolean isProbed(Grant peer) {
        return !topology.probesOnDemand()
                || peer.endpoint() != null
                || anyDemandMicros.containsKey(peer.address().first());
    }

    /** Returns the paths to a peer, starting with the direct one, or none while it is not probed. */
    public synchronized List<PathReport> paths(Grant peer) {
        PeerPaths paths = probed.get(peer.address().first());
        return paths == null
                ? List.of()
                : topology.links().stream().map(paths::report).toList();
    }

    public Optional<PathReport> selected(Grant peer) {
        return paths(peer).stream().filter(PathReport::selected).findFirst();
    }

    /**
     * Returns the interface for peers without a selected path. Nodes prefer different relays, which spreads the load.
     */
    public synchronized Link fallback() {
        List<Link> relays =
                new ArrayList<>(topology.links().subList(1, topology.links().size()));
        if (topology.isControl() || relays.isEmpty()) {
            return Link.DIRECT;
        }
        Collections.rotate(relays, topology.config().address().first());
        return relays.stream()
                .filter(link -> paths(Objects.requireNonNull(link.relay())).stream()
                        .anyMatch(path -> path.up() && path.link().equals(link)))
                .findFirst()
                .orElse(relays.getFirst());
    }

    private void admit(int peer, long nowMicros) {
        if (topology.peers().containsKey(peer)
                && (anyDemandMicros.size() < MAX_DEMANDED_PEERS || anyDemandMicros.containsKey(peer))) {
            anyDemandMicros.put(peer, nowMicros);
        }
    }
}
