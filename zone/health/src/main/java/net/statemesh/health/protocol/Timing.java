// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.protocol;

/**
 * The protocol's constants, which all participants must share. Durations are milliseconds of a monotonic clock that
 * continues during suspend.
 */
public final class Timing {
    /** The interval of heartbeats to the master. */
    public static final int HEARTBEAT_MILLIS = 200;
    /** The interval of heartbeats to each watcher. */
    public static final int PEER_HEARTBEAT_MILLIS = 1_000;
    /** The master's tick interval. */
    public static final int TICK_MILLIS = 50;

    /** The phi at which a node becomes a suspect. */
    public static final double SUSPICIOUS_PHI = 3;
    /** The minimum silence of a suspect, and the maximum age of a fresh heartbeat. */
    public static final int SILENCE_MILLIS = 600;

    /** The number of witnesses that a round asks, not counting late or silent ones. */
    public static final int WITNESSES = 6;
    /** The reports required for a death verdict, if that many witnesses are available. */
    public static final int TESTIMONIES = 2;
    /** The number of pings per probe. */
    public static final int PINGS = 3;

    public static final int PING_MILLIS = 100;
    /** The timeout of a probe. */
    public static final int PING_PATIENCE_MILLIS = 350;
    /** The retry interval of probe requests. */
    public static final int ASK_AGAIN_MILLIS = 150;
    /** After this time, enough agreeing reports decide a round without the remaining ones. */
    public static final int ENOUGH_MILLIS = 500;
    /** An undecided round restarts this long after it last added a witness. */
    public static final int ROUND_MILLIS = 1_000;
    /** A suspect that only peers reach is probed again after this time. */
    public static final int RECHECK_MILLIS = 600;

    /** A longer gap between calls means that the master was paused. */
    public static final int ABSENCE_MILLIS = 400;
    /** How long a new master listens before suspecting nodes, and the silence before a non-fatal verdict. */
    public static final int GRACE_MILLIS = 3_000;

    /** The lease duration, counted from the request. */
    public static final int LEASE_MILLIS = 5_000;
    /** The maximum rate difference between two clocks. */
    public static final int DRIFT_PER_MILLE = 10;
    /** The wait until a lease has certainly expired: its duration, twice the drift, and clock granularity. */
    public static final int LEASE_OVER_MILLIS = LEASE_MILLIS + 2 * LEASE_MILLIS * DRIFT_PER_MILLE / 1_000 + 100;

    /** The number of watchers per node, if the zone has enough nodes. */
    public static final int WATCHERS = 4;

    /** A node whose shortest recent round trip to the master takes this long is reached over a WAN. */
    public static final int WAN_ROUND_TRIP_MILLIS = 10;
    /** A WAN path can be interrupted for this long while a NAT assigns a new address or a route changes. */
    private static final int WAN_INTERRUPTION_MILLIS = 1_500;
    /** A node cannot postpone its verdict further by delaying its responses. */
    private static final int MAX_WAN_ALLOWANCE_MILLIS = 2_500;

    private Timing() {}

    /**
     * Returns how much longer than {@link #SILENCE_MILLIS} a node may be silent. Restoring a tunnel takes up to two
     * round trips.
     */
    public static int wanAllowanceMillis(int roundTripMillis) {
        return roundTripMillis < WAN_ROUND_TRIP_MILLIS
                ? 0
                : (int) Math.min(MAX_WAN_ALLOWANCE_MILLIS, WAN_INTERRUPTION_MILLIS + 2L * roundTripMillis);
    }

    /** Returns how many watchers form a majority together with the node. */
    public static int grantsNeeded(int watchers) {
        return watchers / 2;
    }

    /**
     * Returns how many watchers must stop granting to prevent a lease. The result exceeds {@code watchers} if that is
     * impossible.
     */
    public static int refusalsNeeded(int watchers) {
        return watchers - grantsNeeded(watchers) + 1;
    }
}
