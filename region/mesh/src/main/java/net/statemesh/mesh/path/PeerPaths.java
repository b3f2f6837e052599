// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Probes the paths to one peer and selects one. A stable direct path always wins. Otherwise the selection changes only
 * when its path is down and another one replies, so the routes stay as they are if the peer's mesh process stops.
 */
final class PeerPaths {
    static final int STANDBY_EVERY_ROUNDS = 4;

    private final Map<Integer, PathHealth> paths = new HashMap<>();
    private @Nullable PathHealth selected;
    private long round;
    private long nextRoundMicros;

    PeerPaths(long firstRoundMicros) {
        nextRoundMicros = firstRoundMicros;
    }

    void retain(Topology topology) {
        paths.keySet().removeIf(pathId -> topology.link(pathId).isEmpty());
        if (!paths.containsValue(selected)) {
            selected = null;
        }
    }

    /** Returns the probes that are due. */
    List<Probe> probes(List<Link> links, Probe.Kind kind, long nowMicros, long intervalMicros, int mtuCeiling) {
        if (nowMicros < nextRoundMicros) {
            return List.of();
        }
        // The schedule keeps its phase, but does not catch up after a pause.
        nextRoundMicros = Math.max(nextRoundMicros + intervalMicros, nowMicros + intervalMicros / 2);
        boolean standbyDue = round++ % STANDBY_EVERY_ROUNDS == 0;
        boolean failing = selected == null || selected.isSuspect();
        List<Probe> probes = new ArrayList<>();
        for (Link link : links) {
            PathHealth path = path(link);
            boolean active = path.equals(selected);
            if (active && path.answeredLastProbe()) {
                path.mtu
                        .nextRound(mtuCeiling)
                        .forEach(size -> probes.add(new Probe(kind, link.pathId(), nowMicros, size)));
            }
            boolean urgent = active || failing || (link.equals(Link.DIRECT) && path.isUp());
            if (standbyDue || (urgent && !path.isAbandoned())) {
                path.sent();
                probes.add(new Probe(kind, link.pathId(), nowMicros, 0));
            }
        }
        return Collections.unmodifiableList(probes);
    }

    /** Returns whether the routes may have to change. */
    boolean replied(Link link, Probe reply, long nowMicros) {
        PathHealth path = path(link);
        if (reply.sizeBytes() > 0) {
            int before = path.mtu.mtu();
            path.mtu.acknowledged(reply.sizeBytes());
            return before != path.mtu.mtu();
        }
        path.replied(Math.max(0, nowMicros - reply.sentMicros()));
        boolean better = selected == null || !selected.isUp() || (link.equals(Link.DIRECT) && path.isStable());
        if (!better || path.equals(selected)) {
            return false;
        }
        selected = path;
        return true;
    }

    PathReport report(Link link) {
        PathHealth path = path(link);
        return new PathReport(link, path.isUp(), path.equals(selected), path.roundTripMicros(), path.mtu.mtu());
    }

    private PathHealth path(Link link) {
        return paths.computeIfAbsent(link.pathId(), _ -> new PathHealth());
    }
}
