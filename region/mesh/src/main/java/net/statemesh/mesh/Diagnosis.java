// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.mesh.distribution.Location;
import net.statemesh.mesh.distribution.Subscriptions;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.PathReport;
import net.statemesh.mesh.path.PathTable;
import net.statemesh.mesh.path.Topology;
import net.statemesh.mesh.state.MeshConfig;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;
import net.statemesh.mesh.status.PeerStatus.PathStatus;
import net.statemesh.mesh.status.PeerStatus.State;

/** Describes the mesh for people, and says why a path is relayed or broken. */
record Diagnosis(Applied applied, PathTable paths, Candidates candidates, Subscriptions subscriptions) {
    private static final long MAX_HANDSHAKE_AGE_SECONDS = 180;

    MeshStatus status(MemberKeys keys, List<String> otherProblems) {
        Topology topology = applied.topology();
        MeshConfig config = topology.config();
        List<String> problems = new ArrayList<>(otherProblems);
        if (topology.self() == null) {
            problems.add(
                    topology.version() == 0
                            ? "This machine has not received a membership yet."
                            : "The membership has no grant for this machine's name, address and key. It was revoked or has not enrolled.");
        }
        subscriptions.problems().forEach((server, problem) -> {
            if (!problem.isEmpty()) {
                problems.add("The membership does not arrive from " + server + ": " + problem + ".");
            }
        });
        boolean connected = topology.isControl();
        for (Grant peer : topology.peers().values()) {
            if (peer.role() == MemberRole.CONTROL) {
                connected |= paths.selected(peer).filter(PathReport::up).isPresent();
                paths.paths(peer).stream()
                        .filter(path -> !path.up()
                                && (path.link().equals(Link.DIRECT)
                                        || peer.equals(path.link().relay())))
                        .forEach(path -> problems.add(silentPort(peer, path.link())));
            }
        }
        return new MeshStatus(
                config.name(),
                config.address().toString(),
                connected,
                applied.implementation(),
                keys.active(topology).publicKey().base64(),
                keys.awaitsGrant(topology),
                topology.version(),
                observed(config.name()).stream().map(Endpoint::toString).toList(),
                problems,
                topology.peers().values().stream().map(this::peer).toList());
    }

    private PeerStatus peer(Grant peer) {
        State state = paths.selected(peer)
                .filter(PathReport::up)
                .map(path -> path.link().equals(Link.DIRECT) ? State.DIRECT : State.RELAYED)
                .orElse(paths.isProbed(peer) ? State.UNREACHABLE : State.IDLE);
        List<String> tried = candidates.of(applied.topology(), Link.DIRECT, peer).stream()
                .map(Endpoint::toString)
                .toList();
        String reason = switch (state) {
            case DIRECT -> "";
            case IDLE -> "There is no recent traffic. The first packets use a relay.";
            case RELAYED -> whyRelayed(peer, tried);
            case UNREACHABLE -> whyUnreachable(peer);
        };
        return new PeerStatus(
                peer.name(),
                peer.role().name().toLowerCase(Locale.ROOT),
                peer.address().toString(),
                Objects.toString(peer.podRange(), ""),
                peer.identityKey(),
                peer.wireGuardKey().base64(),
                state,
                reason,
                tried,
                paths.paths(peer).stream().map(path -> path(peer, path)).toList());
    }

    private PathStatus path(Grant peer, PathReport path) {
        Optional<WireGuard.Session> session = applied.session(path.link(), peer);
        return new PathStatus(
                Optional.ofNullable(path.link().relay()).map(Grant::name).orElse(""),
                path.link().device(),
                session.map(found -> found.settings().endpoint())
                        .map(Endpoint::toString)
                        .orElse(""),
                session.map(WireGuard.Session::handshakeEpochSeconds).orElse(0L),
                path.up(),
                path.selected(),
                path.roundTripMicros(),
                path.mtu());
    }

    private String whyRelayed(Grant peer, List<String> tried) {
        if (peer.role() == MemberRole.CONTROL) {
            return silentPort(peer, Link.DIRECT);
        }
        if (tried.isEmpty()) {
            return "No control machine has reported a public endpoint of " + peer.name() + ".";
        }
        String silent = "There is no direct reply from UDP " + String.join(" or ", tried) + ". ";
        for (String member : List.of(peer.name(), applied.topology().config().name())) {
            for (Location location : subscriptions.locations(member)) {
                if (location.observed().port() != location.local().port()) {
                    return silent + "The NAT of " + member + " changes the source port"
                            + (observed(member).size() > 1
                                    ? " for each destination."
                                    : ", possibly for each destination.");
                }
            }
        }
        return silent + "A firewall or NAT between the machines drops the packets.";
    }

    private String whyUnreachable(Grant peer) {
        long oldest = Instant.now().getEpochSecond() - MAX_HANDSHAKE_AGE_SECONDS;
        if (applied.session(Link.DIRECT, peer)
                .filter(session -> session.handshakeEpochSeconds() > oldest)
                .isPresent()) {
            return "WireGuard has a recent handshake, but probes get no reply. " + peer.name()
                    + " has just failed, its mesh process is stopped, or a firewall drops UDP port " + Link.PROBE_PORT
                    + " inside the tunnel.";
        }
        if (peer.role() == MemberRole.CONTROL) {
            return silentPort(peer, Link.DIRECT);
        }
        Topology topology = applied.topology();
        boolean relay = topology.isControl()
                || topology.links().stream()
                        .flatMap(link -> topology.upstream(link).stream())
                        .anyMatch(control -> paths.paths(control).stream()
                                .anyMatch(path ->
                                        path.up() && control.equals(path.link().relay())));
        return relay
                ? peer.name()
                        + " replies neither directly nor through a relay. It is offline, or a firewall on it or on the relays drops the packets."
                : peer.name() + " does not reply directly, and this machine reaches no relay.";
    }

    private static String silentPort(Grant control, Link link) {
        Endpoint endpoint = Objects.requireNonNull(control.endpoint());
        int port = endpoint.port() + (link.equals(Link.DIRECT) ? 0 : Link.RELAY_SLOT);
        return "There is no reply from UDP port " + port + " of " + endpoint.host() + ". A firewall blocks it, or "
                + control.name() + " is down.";
    }

    private List<Endpoint> observed(String member) {
        return subscriptions.locations(member).stream()
                .map(Location::observed)
                .distinct()
                .toList();
    }
}
