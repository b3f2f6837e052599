// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import net.statemesh.health.protocol.Timing;
import org.jspecify.annotations.Nullable;

/**
 * The evidence about one node, confined to the thread of the {@link Detector}, which also sets its standing and round.
 */
final class TrackedNode {
    /** A dead node revives only after two heartbeats this far apart, so delayed ones cannot revive it. */
    private static final int RETURN_MILLIS = Timing.HEARTBEAT_MILLIS / 2;

    final int node;
    final RoundTrips roundTrips = new RoundTrips();
    Standing standing;
    boolean isVouched = true;

    /** The number of its latest probe round. */
    long lastRound;

    @Nullable
    ProbeRound round;

    private Arrivals arrivals;
    /** A node known only from an earlier master is not suspected before this time. */
    private long graceUntilMillis;

    private boolean heard;
    private boolean returning;
    private long returnMillis;
    private long agentMillis;
    private long machineMillis;

    TrackedNode(int node, Standing standing, long nowMillis) {
        this.node = node;
        this.standing = standing;
        this.arrivals = new Arrivals(nowMillis);
        this.graceUntilMillis = nowMillis + Timing.GRACE_MILLIS;
        this.agentMillis = Long.MIN_VALUE / 2;
        this.machineMillis = Long.MIN_VALUE / 2;
    }

    /** A new incarnation restarts its heartbeat numbers. */
    void restarted(long nowMillis) {
        arrivals = new Arrivals(nowMillis);
    }

    /** Records a heartbeat and returns whether it proves the node alive. */
    boolean heartbeat(long number, long nowMillis) {
        if (standing == Standing.DEAD && !returning) {
            returning = true;
            returnMillis = nowMillis;
            arrivals = new Arrivals(nowMillis);
        }
        if (!arrivals.arrived(number, nowMillis)
                || (standing == Standing.DEAD && nowMillis - returnMillis < RETURN_MILLIS)) {
            return false;
        }
        heard = true;
        returning = false;
        round = null;
        return true;
    }

    void died() {
        standing = Standing.DEAD;
        returning = false;
        round = null;
    }

    void agentReached(long atMillis) {
        agentMillis = Math.max(agentMillis, atMillis);
    }

    void machineReached(long atMillis) {
        machineMillis = Math.max(machineMillis, atMillis);
    }

    void discountPause(long millis, long nowMillis) {
        arrivals.discountPause(millis, nowMillis);
        agentMillis = Math.min(nowMillis, agentMillis + millis);
        machineMillis = Math.min(nowMillis, machineMillis + millis);
        graceUntilMillis = Math.max(graceUntilMillis, heard ? 0 : nowMillis + Timing.GRACE_MILLIS);
        round = null;
    }

    boolean counts() {
        return standing != Standing.NEW && standing != Standing.DEAD;
    }

    /**
     * Returns whether the agent or machine was recently reached. The window is shorter than any verdict takes, so a
     * mass outage is noticed before its first verdict.
     */
    boolean fresh(long nowMillis) {
        return (heard && nowMillis - directMillis() <= Timing.SILENCE_MILLIS)
                || nowMillis - Math.max(agentMillis, machineMillis) <= Timing.RECHECK_MILLIS;
    }

    boolean canTestify(long nowMillis) {
        return isVouched && heard && standing == Standing.ALIVE && nowMillis - directMillis() <= Timing.SILENCE_MILLIS;
    }

    boolean suspicious(long nowMillis) {
        return heard
                ? silentMillis(nowMillis) > Timing.SILENCE_MILLIS + roundTrips.allowanceMillis()
                        && arrivals.phi(nowMillis) >= Timing.SUSPICIOUS_PHI
                : nowMillis >= graceUntilMillis;
    }

    /** Returns whether the node is suspected and no peer has recently reached it. */
    boolean needsProbing(long nowMillis) {
        return nowMillis - Math.max(agentMillis, machineMillis) > Timing.RECHECK_MILLIS && suspicious(nowMillis);
    }

    /** Returns the standing that the evidence supports. It never declares a death. */
    Standing evidentStanding(long nowMillis) {
        if (!suspicious(nowMillis)) {
            return standing;
        }
        if (nowMillis - agentMillis <= Timing.RECHECK_MILLIS) {
            return silentMillis(nowMillis) >= Timing.GRACE_MILLIS ? Standing.LINK_CUT : standing;
        }
        boolean machine = nowMillis - machineMillis <= Timing.RECHECK_MILLIS;
        long agentSilentMillis = nowMillis - Math.max(agentMillis, directMillis());
        return machine && agentSilentMillis >= Timing.GRACE_MILLIS ? Standing.AGENT_AWAY : standing;
    }

    long directMillis() {
        return arrivals.lastMillis();
    }

    long silentMillis(long nowMillis) {
        return nowMillis - directMillis();
    }

    double phi(long nowMillis) {
        return arrivals.phi(nowMillis);
    }
}
