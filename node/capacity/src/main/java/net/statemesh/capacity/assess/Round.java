// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.capacity.assess.Challenge.End;
import net.statemesh.capacity.assess.Challenge.Report;

/** The simultaneous challenges of related nodes, and what happened to the nodes meanwhile. Not thread-safe. */
final class Round {
    final List<Challenge> challenges;
    final Future<Map<String, Report>> reports;
    private final Map<String, Capacity> required = new HashMap<>();
    private final Map<String, Report> excuses = new HashMap<>();

    Round(List<Challenge> challenges, Future<Map<String, Report>> reports) {
        this.challenges = challenges;
        this.reports = reports;
    }

    /** A customer's pod that arrives during a challenge takes precedence, so the node has to prove less. */
    void observe(ZoneView zone, Attendance attendance) {
        for (Challenge challenge : challenges) {
            String name = challenge.name();
            Capacity before = required(challenge);
            Capacity free = Headroom.of(Headroom.offer(challenge.node()), zone.podsOn(name));
            required.put(
                    name,
                    new Capacity(
                            Math.min(before.cpuMillis(), free.cpuMillis()),
                            Math.min(before.memoryBytes(), free.memoryBytes()),
                            before.diskBytes(),
                            before.bitsPerSecond()));
            Optional<NodeWatch> watch = attendance.of(challenge.node()).filter(NodeWatch::isReachable);
            if (watch.isEmpty()) {
                excuses.put(name, Report.without(End.EXCUSED, "The node was not ready or not reachable."));
            } else if (watch.get().isAnnounced(zone)) {
                excuses.put(
                        name, Report.without(End.EXCUSED, "The node was paused, draining or at its traffic limit."));
            }
        }
    }

    Capacity required(Challenge challenge) {
        return required.getOrDefault(challenge.name(), challenge.asked());
    }

    /** The round must be done. */
    Report report(Challenge challenge) {
        return reports.state() == Future.State.SUCCESS
                ? Objects.requireNonNull(reports.resultNow().get(challenge.name()))
                : Report.without(End.VOID, reports.exceptionNow().toString());
    }

    Optional<Report> excuse(Challenge challenge) {
        return Optional.ofNullable(excuses.get(challenge.name()));
    }
}
