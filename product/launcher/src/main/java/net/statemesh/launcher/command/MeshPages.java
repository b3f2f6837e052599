// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.statemesh.cli.output.Table;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;
import net.statemesh.mesh.status.PeerStatus.PathStatus;
import net.statemesh.mesh.status.PeerStatus.State;

/** The text that the mesh commands print. */
final class MeshPages {
    private static final String NONE = "-";
    private static final double MICROS_PER_MILLI = 1_000;

    private MeshPages() {}

    static List<String> status(MeshStatus status) {
        String peers = status.peers().stream()
                .collect(Collectors.groupingBy(PeerStatus::state, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + word(count.getKey()))
                .collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>(List.of(
                status.name() + " (" + status.address() + ") is " + (status.connected() ? "" : "not ")
                        + "connected to the mesh.",
                "  WireGuard:   " + status.implementation(),
                "  Public key:  " + status.publicKey() + (status.rotationPending() ? " (a key awaits its grant)" : ""),
                "  Seen at:     " + orNone(String.join(", ", status.publicEndpoints())),
                "  Membership:  version " + status.membershipVersion(),
                "  Peers:       " + orNone(peers)));
        status.problems().forEach(problem -> lines.add("! " + problem));
        return lines;
    }

    static List<String> peers(List<PeerStatus> peers) {
        Table table = new Table("NAME", "ROLE", "ADDRESS", "PODS", "PATH", "VIA", "RTT", "MTU");
        for (PeerStatus peer : peers) {
            Optional<PathStatus> path = peer.activePath();
            table.row(
                    peer.name(),
                    peer.role(),
                    peer.address(),
                    orNone(peer.podRange()),
                    word(peer.state()),
                    path.map(active -> active.relay().isEmpty() ? active.endpoint() : active.relay())
                            .orElse(NONE),
                    path.map(MeshPages::roundTrip).orElse(NONE),
                    path.map(MeshPages::mtu).orElse(NONE));
        }
        List<String> lines = new ArrayList<>(table.lines(Integer.MAX_VALUE));
        peers.stream()
                .filter(peer -> peer.state() == State.RELAYED || peer.state() == State.UNREACHABLE)
                .forEach(peer -> lines.add("! " + peer.name() + ": " + peer.reason()));
        return lines;
    }

    static List<String> trace(PeerStatus peer, Instant now) {
        Table table = new Table("PATH", "INTERFACE", "FIRST HOP", "HANDSHAKE", "STATE", "RTT", "MTU");
        for (PathStatus path : peer.paths()) {
            table.row(
                    path.relay().isEmpty() ? "direct" : "relay " + path.relay(),
                    path.device(),
                    orNone(path.endpoint()),
                    path.handshakeEpochSeconds() == 0
                            ? "none"
                            : now.getEpochSecond() - path.handshakeEpochSeconds() + " s ago",
                    !path.up() ? "no reply" : path.selected() ? "in use" : "standby",
                    roundTrip(path),
                    mtu(path));
        }
        String verdict = peer.state() == State.DIRECT ? "reached directly" : word(peer.state());
        List<String> lines = new ArrayList<>(
                List.of((peer.name() + " (" + peer.address() + ") is " + verdict + ". " + peer.reason()).strip(), ""));
        lines.addAll(table.lines(Integer.MAX_VALUE));
        return lines;
    }

    private static String roundTrip(PathStatus path) {
        return path.up() ? String.format(Locale.ROOT, "%.1f ms", path.roundTripMicros() / MICROS_PER_MILLI) : NONE;
    }

    /** The MTU is measured only on the path in use. */
    private static String mtu(PathStatus path) {
        return path.up() && path.selected() ? Integer.toString(path.mtu()) : NONE;
    }

    private static String word(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static String orNone(String text) {
        return text.isEmpty() ? NONE : text;
    }
}
