// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

/**
 * When a validator speaks.
 *
 * @param leastMillis between two of its events, unless it is alone: more often would only make smaller blocks
 * @param patienceMillis after which it goes on without having heard from a quorum
 * @param quietMillis after a start, in which it listens for events that its own key has signed elsewhere
 */
public record Pace(long leastMillis, long patienceMillis, long quietMillis) {
    public static final Pace DEFAULT = new Pace(40, 120, 3_000);

    /** Own events without a decision after which each further one waits longer: a stalled network must not drown in events. */
    private static final int UNDECIDED_EVENTS = 64;

    private static final int DOUBLED_AFTER = 16;
    static final long LONGEST_MILLIS = 60_000;

    long patienceMillis(int undecidedEvents) {
        int doublings = Math.max(0, undecidedEvents - UNDECIDED_EVENTS) / DOUBLED_AFTER;
        return doublings >= 10 ? LONGEST_MILLIS : Math.min(LONGEST_MILLIS, patienceMillis << doublings);
    }
}
