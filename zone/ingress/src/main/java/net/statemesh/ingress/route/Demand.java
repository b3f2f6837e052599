// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The requests for one {@link Scaled} application: counted by all event loops, read by one thread. */
public final class Demand {
    /** For all applications together there is room for as many held requests as for this many of them. */
    private static final int APPLICATIONS_HELD_IN_FULL = 8;

    private final LongAdder began = new LongAdder();
    private final LongAdder ended = new LongAdder();
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicInteger heldForAll;
    private final Runnable awoke;
    private volatile boolean busy;
    private long beganBefore;
    private double perSecond;

    Demand(AtomicInteger heldForAll, Runnable awoke) {
        this.heldForAll = heldForAll;
        this.awoke = awoke;
    }

    public void requestBegan() {
        began.increment();
        if (!busy) {
            awake();
        }
    }

    private void awake() {
        busy = true;
        awoke.run();
    }

    public void requestEnded() {
        ended.increment();
    }

    /** Takes a place for a request that waits for a replica; false when {@code most} are taken, or the router has none left. */
    public boolean hold(int most) {
        boolean room = held.incrementAndGet() <= most;
        room &= heldForAll.incrementAndGet() <= (long) most * APPLICATIONS_HELD_IN_FULL;
        if (!room) {
            release();
        }
        return room;
    }

    /** Gives back what {@link #hold} took. */
    public void release() {
        held.decrementAndGet();
        heldForAll.decrementAndGet();
    }

    /** Whether requests wait that no replica has taken yet. */
    public boolean isWaitedFor() {
        return held.get() > 0;
    }

    void endPeriod(double seconds) {
        long endedByNow = ended.sum();
        long beganByNow = began.sum();
        perSecond = (beganByNow - beganBefore) / seconds;
        if (beganByNow == beganBefore && beganByNow == endedByNow) {
            busy = false;
            // a request that came just now has still found it busy
            if (began.sum() != beganByNow) {
                awake();
            }
        }
        beganBefore = beganByNow;
    }

    /** Whether a request was under way in the last period, or has been since. */
    boolean isBusy() {
        return busy;
    }

    /** In the last whole period. */
    double perSecond() {
        return perSecond;
    }
}
