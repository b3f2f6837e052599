// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

/**
 * What the probes say about one path to one peer. It counts probes instead of time, so a pause of this process fails no
 * path.
 */
final class PathHealth {
    private static final int SUSPECT_AFTER_PROBES = 2;
    private static final int DOWN_AFTER_PROBES = 4;
    private static final int ABANDONED_AFTER_PROBES = 40;
    private static final int STABLE_AFTER_REPLIES = 3;
    private static final int SMOOTHING = 8;

    final MtuSearch mtu = new MtuSearch();
    private int unanswered = DOWN_AFTER_PROBES;
    private int replies;
    private long roundTripMicros;

    void sent() {
        unanswered = Math.min(unanswered + 1, ABANDONED_AFTER_PROBES);
        if (!isUp()) {
            replies = 0;
        }
    }

    void replied(long sampleMicros) {
        if (replies == 0) {
            mtu.searchAgain();
        }
        // The first replies waited for a handshake, so a lower sample applies at once.
        roundTripMicros = replies == 0 || sampleMicros < roundTripMicros
                ? sampleMicros
                : roundTripMicros + (sampleMicros - roundTripMicros) / SMOOTHING;
        unanswered = 0;
        replies = Math.min(replies + 1, STABLE_AFTER_REPLIES);
    }

    boolean answeredLastProbe() {
        return unanswered == 0;
    }

    boolean isSuspect() {
        return unanswered >= SUSPECT_AFTER_PROBES;
    }

    boolean isUp() {
        return unanswered < DOWN_AFTER_PROBES;
    }

    boolean isAbandoned() {
        return unanswered >= ABANDONED_AFTER_PROBES;
    }

    boolean isStable() {
        return replies >= STABLE_AFTER_REPLIES;
    }

    long roundTripMicros() {
        return roundTripMicros;
    }
}
