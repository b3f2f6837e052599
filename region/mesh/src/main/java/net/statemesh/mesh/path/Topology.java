// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.state.Keyring;
import net.statemesh.mesh.state.MeshConfig;
import org.jspecify.annotations.Nullable;

/**
 * The mesh as one member sees it. A machine without a grant has no peers.
 *
 * @param peers the other members by their addresses
 * @param announcedGateway the candidate that has last announced itself as the active gateway
 */
public record Topology(
        MeshConfig config,
        long version,
        @Nullable Grant self,
        Map<Integer, Grant> peers,
        List<Link> links,
        Optional<Grant> announcedGateway) {
    private static final long MIN_PROBE_INTERVAL_MILLIS = 250;
    /** A standby path is probed a quarter as often, and must keep a NAT mapping of 30 seconds open. */
    private static final long MAX_PROBE_INTERVAL_MILLIS = 5_000;

    private static final int MAX_EAGER_PEERS = 16;

    public Topology(
            MeshConfig config, long version, @Nullable Grant self, Map<Integer, Grant> peers, List<Link> links) {
        this(config, version, self, peers, links, Optional.empty());
    }

    public Topology withGateway(Optional<Grant> announced) {
        return new Topology(config, version, self, peers, links, announced);
    }

    /**
     * Grants outside the configured ranges are ignored, so that the zone cannot attract the traffic of an operator's
     * network.
     */
    public static Topology of(MeshConfig config, Membership membership, Keyring keyring) {
        Predicate<Grant> inRange = grant -> grant.ranges().stream().allMatch(config::covers);
        Grant self = membership
                .find(config.name())
                .filter(inRange)
                .filter(grant -> grant.address().equals(config.address())
                        && keyring.secretOf(grant.wireGuardKey()).isPresent())
                .orElse(null);
        Map<Integer, Grant> peers = new TreeMap<>(Integer::compareUnsigned);
        List<Link> links = new ArrayList<>(List.of(Link.DIRECT));
        if (self != null) {
            membership.grants().stream()
                    .filter(inRange)
                    .forEach(grant -> peers.put(grant.address().first(), grant));
            peers.values().stream()
                    .filter(grant -> grant.role() == MemberRole.CONTROL)
                    .limit(Link.SLOTS - 1)
                    .sorted(Comparator.comparing(grant -> !grant.equals(self)))
                    .forEachOrdered(relay -> links.add(new Link(links.size(), relay)));
            peers.remove(self.address().first());
        }
        return new Topology(config, membership.version(), self, Collections.unmodifiableMap(peers), List.copyOf(links));
    }

    public boolean isControl() {
        return self != null && self.role() == MemberRole.CONTROL;
    }

    public boolean isRelay() {
        return self != null && links.stream().anyMatch(link -> self.equals(link.relay()));
    }

    public Optional<Ipv4Range> ownPods() {
        return Optional.ofNullable(self).map(Grant::podRange);
    }

    public Optional<Link> link(int pathId) {
        return links.stream().filter(link -> link.pathId() == pathId).findFirst();
    }

    /**
     * Returns the relay that is the only WireGuard peer of an interface, or nothing if every member is a peer of it.
     */
    public Optional<Grant> upstream(Link link) {
        return Optional.ofNullable(link.relay()).filter(relay -> !relay.equals(self));
    }

    public Collection<Grant> peersOn(Link link) {
        return upstream(link).<Collection<Grant>>map(List::of).orElse(peers.values());
    }

    /**
     * A relay has already checked each packet's source, so it may send from the whole zone. If {@link #gateway} is
     * present, it and the relays may send from any address.
     */
    public Set<Ipv4Range> allowedSources(Link link, Grant peer) {
        Set<Ipv4Range> allowed = new HashSet<>(upstream(link).isPresent() ? config.ranges() : peer.ranges());
        if (gateway()
                .filter(gateway -> gateway.equals(peer) || upstream(link).isPresent())
                .isPresent()) {
            allowed.add(new Ipv4Range(0, 0));
        }
        return Set.copyOf(allowed);
    }

    /**
     * Returns the peer that forwards the packets of other zones. Until one announces itself, which those of earlier
     * releases never do, it is the first candidate among the relays. A candidate has none.
     */
    public Optional<Grant> gateway() {
        return announcedGateway
                .or(() -> links.stream()
                        .flatMap(link -> upstream(link).stream())
                        .filter(Grant::gateway)
                        .findFirst())
                .filter(_ -> self != null && !self.gateway());
    }

    /** A gateway needs direct paths, because relays do not forward the addresses of other zones. */
    private boolean probesAll() {
        return isControl() || (self != null && self.gateway());
    }

    /** In a large zone, a node probes another node only while they exchange traffic. */
    public boolean probesOnDemand() {
        return !probesAll() && peers.size() > MAX_EAGER_PEERS;
    }

    /**
     * The interval to and from a control machine or a gateway is a millisecond per peer, within the limits, which bounds that
     * machine's load.
     */
    public long probeIntervalMillis(Grant peer) {
        boolean control = probesAll() || peer.gateway() || peer.role() == MemberRole.CONTROL;
        return Math.clamp(control ? peers.size() : 0, MIN_PROBE_INTERVAL_MILLIS, MAX_PROBE_INTERVAL_MILLIS);
    }
}
