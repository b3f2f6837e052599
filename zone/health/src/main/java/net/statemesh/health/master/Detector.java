// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import net.statemesh.health.protocol.Message;
import net.statemesh.health.protocol.Sighting;

/**
 * The failure detector, which maintains each node's {@link Standing}.
 *
 * <p>A node becomes a suspect when its silence exceeds both a minimum and a phi threshold. Unless a peer has just
 * reached it, a {@link ProbeRound} asks its neighbours to probe it. It is declared dead only if some witness reports
 * and none reaches it. Death verdicts are withheld unless at least half of the live nodes were recently reached,
 * because the master's own network may have failed.
 *
 * <p>Witnesses that reach the agent, or only the machine, lead to {@code LINK_CUT} or {@code AGENT_AWAY} after a grace
 * period. Only direct heartbeats make a node {@code ALIVE}.
 *
 * <p>An unvouched node speaks only for itself. It is no witness, and does not count when verdicts are withheld.
 *
 * <p>The detector has no clock or threads; {@link ZoneHealth} drives it from one thread.
 */
final class Detector {
    /** Limits the start of further probe rounds in one tick. */
    private static final int MAX_ROUNDS = 1_024;

    /** A witness runs a limited number of probes, and those of unvouched nodes must not displace the others. */
    private static final int MAX_UNVOUCHED_ROUNDS_PER_TICK = 4;

    private final Map<Integer, TrackedNode> subjects = new LinkedHashMap<>();
    private final IntFunction<List<Integer>> neighbours;
    private final Outbox outbox;
    private final Consumer<Verdict> verdicts;
    private long lastRound;
    private boolean withheld;

    /**
     * Creates a detector.
     *
     * @param firstRound must exceed the round numbers of all earlier masters
     * @param neighbours returns a node's possible witnesses
     */
    Detector(long firstRound, IntFunction<List<Integer>> neighbours, Outbox outbox, Consumer<Verdict> verdicts) {
        this.lastRound = firstRound;
        this.neighbours = neighbours;
        this.outbox = outbox;
        this.verdicts = verdicts;
    }

    void track(int node, Standing known, long nowMillis) {
        subjects.putIfAbsent(node, new TrackedNode(node, known, nowMillis));
    }

    void setVouched(int node, boolean isVouched) {
        TrackedNode subject = subjects.get(node);
        if (subject != null) {
            subject.isVouched = isVouched;
        }
    }

    void forget(int node) {
        subjects.remove(node);
    }

    Standing standing(int node) {
        TrackedNode subject = subjects.get(node);
        return subject == null ? Standing.NEW : subject.standing;
    }

    void restarted(int node, long nowMillis) {
        TrackedNode subject = subjects.get(node);
        if (subject != null) {
            subject.restarted(nowMillis);
        }
    }

    void heartbeat(int node, Message.Heartbeat heartbeat, long nowMillis) {
        TrackedNode subject = subjects.get(node);
        if (subject == null) {
            return;
        }
        if (subject.heartbeat(heartbeat.number(), nowMillis) && subject.standing != Standing.ALIVE) {
            judge(subject, Standing.ALIVE, List.of(), nowMillis);
        }
        if (subject.roundTrips.startPing(nowMillis)) {
            outbox.send(new Message.Ping(nowMillis), node);
        }
        for (Sighting sighting : heartbeat.sightings()) {
            TrackedNode seen = subjects.get(sighting.node());
            if (subject.isVouched && seen != null && seen.counts()) {
                seen.agentReached(nowMillis - sighting.ageMillis());
            }
        }
    }

    void pingAnswered(int node, long sentMillis, long nowMillis) {
        TrackedNode subject = subjects.get(node);
        if (subject != null) {
            subject.roundTrips.record(nowMillis - sentMillis);
        }
    }

    void report(int witness, Message.ProbeReport report, long nowMillis) {
        TrackedNode subject = subjects.get(report.target());
        ProbeRound round = subject == null ? null : subject.round;
        if (subject == null
                || round == null
                || round.number() != report.round()
                || !round.answered(witness, report.reached())) {
            return;
        }
        switch (report.reached()) {
            case AGENT -> subject.agentReached(nowMillis);
            case MACHINE -> subject.machineReached(nowMillis);
            case NOTHING -> {}
        }
    }

    void discountPause(long millis, long nowMillis) {
        subjects.values().forEach(subject -> subject.discountPause(millis, nowMillis));
    }

    void tick(long nowMillis) {
        List<TrackedNode> suspects = new ArrayList<>();
        List<TrackedNode> queued = new ArrayList<>();
        int rounds = 0;
        for (TrackedNode subject : subjects.values()) {
            if (!subject.counts()) {
                continue;
            }
            settle(subject, nowMillis);
            if (!subject.needsProbing(nowMillis)) {
                subject.round = null;
            } else if (!subject.isVouched) {
                (subject.round == null || subject.round.over(nowMillis) ? queued : suspects).add(subject);
            } else if (subject.round != null || rounds < MAX_ROUNDS) {
                rounds++;
                suspects.add(subject);
            }
        }
        queued.sort(Comparator.comparingLong(subject -> subject.lastRound));
        for (TrackedNode subject : queued.subList(0, Math.min(queued.size(), MAX_UNVOUCHED_ROUNDS_PER_TICK))) {
            subject.round = null; // Its reports may be outdated by now.
            suspects.add(subject);
        }
        if (suspects.isEmpty()) {
            withhold(false, 0, 0);
            return;
        }
        consider(suspects, nowMillis);
    }

    private void settle(TrackedNode subject, long nowMillis) {
        Standing evidentStanding = subject.evidentStanding(nowMillis);
        if (evidentStanding != subject.standing) {
            judge(subject, evidentStanding, List.of(), nowMillis);
        }
    }

    private void consider(List<TrackedNode> suspects, long nowMillis) {
        int members = 0;
        int heard = 0;
        for (TrackedNode subject : subjects.values()) {
            if (subject.isVouched && subject.counts()) {
                members++;
                heard += subject.fresh(nowMillis) ? 1 : 0;
            }
        }
        withhold(2 * heard < members, heard, members);
        IntPredicate canTestify = node -> canTestify(node, nowMillis);
        for (TrackedNode suspect : suspects) {
            ProbeRound round = suspect.round;
            if (round != null && round.provesDeath(canTestify, nowMillis)) {
                declareDead(suspect, round, nowMillis);
            } else if (round == null || round.over(nowMillis)) {
                begin(suspect, nowMillis);
            } else {
                ask(suspect, round, nowMillis);
            }
        }
    }

    private void declareDead(TrackedNode suspect, ProbeRound round, long nowMillis) {
        if (withheld) {
            if (round.over(nowMillis)) {
                begin(suspect, nowMillis);
            }
            return;
        }
        judge(suspect, Standing.DEAD, round.testimonies(), nowMillis);
        suspect.died();
    }

    private void begin(TrackedNode suspect, long nowMillis) {
        ProbeRound round = new ProbeRound(++lastRound, nowMillis);
        suspect.round = round;
        suspect.lastRound = lastRound;
        ask(suspect, round, nowMillis);
    }

    private boolean canTestify(int node, long nowMillis) {
        TrackedNode witness = subjects.get(node);
        return witness != null && witness.canTestify(nowMillis);
    }

    private void ask(TrackedNode suspect, ProbeRound round, long nowMillis) {
        IntPredicate canTestify = node -> canTestify(node, nowMillis);
        if (!round.asks(canTestify, nowMillis)) {
            return;
        }
        for (int witness : round.toAsk(neighbours.apply(suspect.node), canTestify, nowMillis)) {
            outbox.send(new Message.ProbeRequest(round.number(), suspect.node), witness);
        }
    }

    private void judge(TrackedNode subject, Standing standing, List<Testimony> testimonies, long nowMillis) {
        Verdict verdict = new Verdict(
                subject.node,
                subject.standing,
                standing,
                nowMillis,
                subject.silentMillis(nowMillis),
                subject.phi(nowMillis),
                testimonies);
        subject.standing = standing;
        verdicts.accept(verdict);
    }

    private void withhold(boolean now, int heard, int members) {
        if (now != withheld) {
            withheld = now;
            outbox.add(new HealthOutput.Withheld(now, heard, members));
        }
    }
}
