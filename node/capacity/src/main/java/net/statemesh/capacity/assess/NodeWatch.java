// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.PodResponses;
import net.statemesh.api.node.TrustTier;

/** What the leader has observed of one node. It is kept in memory, where nodes cannot read it. Not thread-safe. */
final class NodeWatch {
    static final Duration HALF_LIFE = Duration.ofDays(7);
    static final Duration SILENCE_LIMIT = Duration.ofMinutes(1);

    private static final Duration SLOWNESS_HALF_LIFE = Duration.ofMinutes(10);
    private static final Duration JOIN_LIMIT = Duration.ofMinutes(15);
    private static final Duration UNREADY_LIMIT = Duration.ofMinutes(10);
    private static final Duration WRITE_INTERVAL = Duration.ofHours(1);
    private static final Duration WRITE_INTERVAL_AFTER_DOWNTIME = Duration.ofMinutes(1);
    private static final double PROMPT_MILLIS = 150;
    private static final double SLOWEST_MILLIS = 1000;

    private Node node;
    private double availability;
    private double slowness;
    private boolean wasUp;
    private boolean hasUnwrittenDowntime;
    private Instant writtenAt;
    private Duration silentFor = Duration.ZERO;
    private Duration unreadyFor = Duration.ZERO;

    NodeWatch(Node node, Instant now) {
        this.node = node;
        availability = NodeStanding.of(node).availability();
        writtenAt = now;
    }

    Node node() {
        return node;
    }

    void follow(Node current) {
        node = current;
        wasUp |= isUp();
    }

    boolean isUp() {
        return NodeLife.of(node) == NodeLife.READY;
    }

    /** Heartbeats take the same path as challenges and probes, so they show that this machine's network works. */
    boolean isReachable() {
        return isUp() && NodeLife.isHeard(node);
    }

    boolean isAnnounced(ZoneView zone) {
        return !NodeUse.of(node).drainedBy().isEmpty()
                || zone.operatorSettings(node.getMetadata().getName()).isTrafficExhausted();
    }

    /** @param isZoneAtFault whether downtime in this period is not the node's */
    void sample(ZoneView zone, Instant now, Duration period, boolean isZoneAtFault) {
        if (isUp()) {
            availability = decayed(availability, 1, period, HALF_LIFE);
        } else if (!isZoneAtFault && !isAnnounced(zone) && !isJoining(now)) {
            availability = decayed(availability, 0, period, HALF_LIFE);
            hasUnwrittenDowntime = true;
        }
        PodResponses pods = zone.responses(node.getMetadata().getName());
        double sample = Math.clamp((pods.fastestMillis() - PROMPT_MILLIS) / (SLOWEST_MILLIS - PROMPT_MILLIS), 0, 1);
        slowness = decayed(slowness, sample, period, SLOWNESS_HALF_LIFE);
        boolean isSilent =
                pods.silent() > 0 && pods.silent() >= pods.responding() && isReachable() && !isAnnounced(zone);
        silentFor = isSilent ? silentFor.plus(period) : Duration.ZERO;
        unreadyFor = NodeLife.of(node) == NodeLife.NOT_READY ? unreadyFor.plus(period) : Duration.ZERO;
    }

    boolean hasSilentPods() {
        return silentFor.compareTo(SILENCE_LIMIT) >= 0;
    }

    /** Such a node cannot be challenged, but its pods are still charged. */
    boolean staysUnready() {
        return unreadyFor.compareTo(UNREADY_LIMIT) >= 0;
    }

    double availability() {
        return Math.round(availability * 1e5) / 1e5;
    }

    double slowness() {
        return Math.round(slowness * 10) / 10.0;
    }

    /** Returns true at most once per interval, because every node receives each write to a Node. */
    boolean takeWrite(Instant now) {
        if (now.isBefore(
                writtenAt.plus(hasUnwrittenDowntime && isUp() ? WRITE_INTERVAL_AFTER_DOWNTIME : WRITE_INTERVAL))) {
            return false;
        }
        writtenAt = now;
        hasUnwrittenDowntime = false;
        return true;
    }

    /** The slowness of an unvouched node is recorded with its challenges. */
    Assessment applyTo(Assessment before) {
        NodeStanding standing = before.standing();
        return before.with(standing.withObserved(
                availability(), before.tier() == TrustTier.VOUCHED ? slowness() : standing.slowness()));
    }

    private boolean isJoining(Instant now) {
        return !wasUp
                && now.isBefore(
                        Instant.parse(node.getMetadata().getCreationTimestamp()).plus(JOIN_LIMIT));
    }

    private static double decayed(double average, double sample, Duration period, Duration halfLife) {
        return sample + (average - sample) * Math.pow(0.5, period.toMillis() / (double) halfLife.toMillis());
    }
}
