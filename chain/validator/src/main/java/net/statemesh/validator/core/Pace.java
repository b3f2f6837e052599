// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

/**
 * The timing of a validator's events.
 *
 * @param leastMillis the minimum interval, unless it is the only validator; a shorter one would only make blocks
 *     smaller
 * @param patienceMillis the timeout after which it emits without new events from a quorum
 * @param quietMillis how long it listens after a start for events that its key has signed elsewhere
 */
public record Pace(long leastMillis, long patienceMillis, long quietMillis) {
    public static final Pace DEFAULT = new Pace(40, 120, 3_000);

    /**
     * The timeout backs off beyond this many own events without a decision, so that a stalled network is not flooded.
     */
    private static final int UNDECIDED_EVENTS = 64;

    private static final int DOUBLED_AFTER = 16;
    static final long LONGEST_MILLIS = 60_000;

    long patienceMillis(int undecidedEvents) {
        int doublings = Math.max(0, undecidedEvents - UNDECIDED_EVENTS) / DOUBLED_AFTER;
        return doublings >= 10 ? LONGEST_MILLIS : Math.min(LONGEST_MILLIS, patienceMillis << doublings);
    }
}
