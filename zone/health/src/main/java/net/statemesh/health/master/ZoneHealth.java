// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.health.protocol.Assignment;
import net.statemesh.health.protocol.Correspondence;
import net.statemesh.health.protocol.Envelope;
import net.statemesh.health.protocol.Message;
import net.statemesh.health.protocol.Timing;

/**
 * The master's side of the health protocol. It detects failures, assigns watchers and fences dead nodes. The caller
 * performs the returned outputs in order.
 *
 * <p>Times are milliseconds of one monotonic clock. The class is not thread-safe.
 */
public final class ZoneHealth {
    private final Correspondence correspondence;
    private final Outbox outbox;
    private final Watches watches;
    private final Detector detector;
    private final Fencing fencing;
    private final Map<Integer, Long> incarnations = new HashMap<>();
    private final Set<Integer> toFence = new LinkedHashSet<>();
    private long awakeMillis;

    /** The incarnation must exceed those of all earlier masters and be below 2^31. */
    public ZoneHealth(long incarnation, long nowMillis) {
        this.correspondence = new Correspondence(Envelope.MASTER, incarnation);
        this.outbox = new Outbox(correspondence);
        this.watches = new Watches(outbox);
        this.detector = new Detector(incarnation << Integer.SIZE, watches::neighbours, outbox, this::judged);
        this.fencing = new Fencing(nowMillis);
        this.awakeMillis = nowMillis;
    }

    /**
     * Adds a node that is not tracked yet. Add all existing nodes before the first {@link #tick}.
     *
     * @param known its last recorded standing, or {@link Standing#NEW}
     * @param published its latest assignment
     * @param groups the groups published with that assignment
     */
    public void track(int node, Standing known, Assignment published, List<Group> groups, long nowMillis) {
        detector.track(node, known, nowMillis);
        watches.add(node, published, groups);
        switch (known) {
            case NEW -> {}
            case ALIVE, LINK_CUT, AGENT_AWAY -> watches.enter(node);
            case DEAD -> toFence.add(node);
        }
    }

    /** Sets whether a tracked node may watch others and testify about them. Initially it may. */
    public void setVouched(int node, boolean isVouched) {
        detector.setVouched(node, isVouched);
        watches.setVouched(node, isVouched);
    }

    /** Removes a node that has left the zone, without fencing it. */
    public void forget(int node) {
        detector.forget(node);
        watches.remove(node);
        fencing.forget(node);
        toFence.remove(node);
        incarnations.remove(node);
        correspondence.forget(node);
    }

    public Standing standing(int node) {
        return detector.standing(node);
    }

    /** Handles an authenticated message from a tracked node. It may be a replay. */
    public List<HealthOutput> receive(Envelope envelope, long nowMillis) {
        wake(nowMillis);
        switch (correspondence.admit(envelope)) {
            case ADMITTED -> take(envelope, nowMillis);
            case UNPROVEN -> outbox.hello(envelope.from());
            case IGNORED -> {}
        }
        return outbox.drain();
    }

    private void take(Envelope envelope, long nowMillis) {
        int from = envelope.from();
        switch (envelope.message()) {
            case Message.Heartbeat heartbeat -> heartbeat(from, envelope.incarnation(), heartbeat, nowMillis);
            case Message.ProbeReport report -> detector.report(from, report, nowMillis);
            case Message.Grant ignored -> {}
            case Message.PeerHeartbeat ignored -> {}
            case Message.PeerGrant ignored -> {}
            case Message.ProbeRequest ignored -> {}
            case Message.Ping ignored -> {}
            case Message.PingAnswer(long sentMillis) -> detector.pingAnswered(from, sentMillis, nowMillis);
            case Message.Hello ignored -> {}
        }
    }

    private void heartbeat(int node, long incarnation, Message.Heartbeat heartbeat, long nowMillis) {
        Long before = incarnations.put(node, incarnation);
        if (before != null && before != incarnation) {
            detector.restarted(node, nowMillis);
        }
        detector.heartbeat(node, heartbeat, nowMillis);
        if (watches.confirmed(node, heartbeat.assignment())) {
            fencing.granted(node, nowMillis);
            fencing.confirmed(node, heartbeat.assignment(), nowMillis);
        }
        Watch watch = watches.of(node);
        if (watch != null
                && heartbeat.wantsGrant()
                && heartbeat.assignment() >= watch.since()
                && detector.standing(node) == Standing.ALIVE) {
            fencing.granted(node, nowMillis);
            outbox.send(new Message.Grant(heartbeat.number(), watch.since()), node);
        }
    }

    /** Must be called every {@link Timing#TICK_MILLIS}. */
    public List<HealthOutput> tick(long nowMillis) {
        wake(nowMillis);
        detector.tick(nowMillis);
        watches.publish();
        for (int node : toFence) {
            Watch watch = watches.of(node);
            if (watch != null) {
                fencing.begin(watch, watches, nowMillis);
            }
        }
        toFence.clear();
        for (int node : fencing.tick(nowMillis)) {
            outbox.add(new HealthOutput.Fenced(node));
            Watch watch = watches.of(node);
            if (watch != null) {
                watches.fenced(watch);
            }
        }
        return outbox.drain();
    }

    private void judged(Verdict verdict) {
        outbox.add(new HealthOutput.Judged(verdict));
        switch (verdict.standing()) {
            case NEW -> {}
            case ALIVE, LINK_CUT, AGENT_AWAY -> {
                toFence.remove(verdict.node());
                fencing.end(verdict.node());
                watches.enter(verdict.node());
            }
            case DEAD -> {
                watches.leave(verdict.node());
                toFence.add(verdict.node());
            }
        }
    }

    /** Discounts silence from a period in which this process was paused. */
    private void wake(long nowMillis) {
        long awayMillis = nowMillis - awakeMillis;
        awakeMillis = nowMillis;
        if (awayMillis > Timing.ABSENCE_MILLIS) {
            detector.discountPause(awayMillis, nowMillis);
        }
    }
}
