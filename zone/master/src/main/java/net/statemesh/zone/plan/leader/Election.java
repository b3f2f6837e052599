// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.leader;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One candidate's state machine for leader election by a Lease. It does no I/O: the caller performs each {@link Step}
 * and reports the result. Times are nanoseconds of the candidate's own monotonic clock. One thread uses it, with at
 * most one request in flight.
 *
 * <p>Two candidates never act at once. A leader acts for {@link LeaseTimes#actFor} from the moment before its
 * successful renewal was <em>sent</em>. A follower sees that renewal later, and waits the longer
 * {@link LeaseTimes#lease} from then. It writes only over the version that it saw, so a renewal in between makes the
 * takeover fail.
 *
 * <p>A leader that cannot renew stops acting. It resumes after its next successful renewal, which is possible only if
 * no other candidate has held the Lease meanwhile.
 */
public final class Election {
    /** The caller's next action. */
    public sealed interface Step {
        record Rest(long nanos) implements Step {}

        record Read() implements Step {}

        /** Updates the Lease at the record's version, or creates it if the version is empty. */
        record Write(LeaseRecord lease) implements Step {}
    }

    private record Sighting(LeaseRecord lease, long sinceNanos) {}

    private final String candidate;
    private final LeaseTimes times;
    private @Nullable Sighting seen;
    private boolean upToDate;
    private long nextNanos;
    private boolean leading;
    private long actUntilNanos;
    private long term;

    /** Creates a candidate, whose name must be unique among all processes that may still run. */
    public Election(String candidate, LeaseTimes times, long nowNanos) {
        this.candidate = candidate;
        this.times = times;
        this.nextNanos = nowNanos;
    }

    /** Returns the next step. Report its result before calling this again. */
    public Step next(long nowNanos) {
        if (nowNanos - nextNanos < 0) {
            return new Step.Rest(nextNanos - nowNanos);
        }
        Sighting last = seen;
        if (!upToDate || last == null) {
            return new Step.Read();
        }
        LeaseRecord lease = last.lease();
        if (isMine(lease)) {
            return new Step.Write(new LeaseRecord(candidate, times.lease(), lease.transitions(), lease.version()));
        }
        if (isFree(lease) || nowNanos - expiry(last) >= 0) {
            return new Step.Write(new LeaseRecord(candidate, times.lease(), lease.transitions() + 1, lease.version()));
        }
        return new Step.Read();
    }

    /** Reports the result of a {@link Step.Read}. */
    public void saw(LeaseRecord lease, long nowNanos) {
        Sighting before = seen;
        boolean renewed = before == null || !before.lease().version().equals(lease.version());
        Sighting last = before == null || renewed ? new Sighting(lease, nowNanos) : before;
        seen = last;
        upToDate = true;
        if (isMine(lease) || isFree(lease)) {
            nextNanos = nowNanos;
        } else {
            // Polling one interval early makes the polls converge on the time of the renewals.
            Duration pause = renewed ? times.retry().minus(times.look()) : times.look();
            nextNanos = earlier(nowNanos + pause.toNanos(), expiry(last));
        }
        leading &= isMine(lease);
    }

    /**
     * Reports a successful {@link Step.Write}.
     *
     * @param lease the Lease with its new version
     * @param sentNanos the time before the request was sent
     */
    public void wrote(LeaseRecord lease, long sentNanos, long nowNanos) {
        seen = new Sighting(lease, nowNanos);
        upToDate = true;
        if (isMine(lease)) {
            term += leading ? 0 : 1;
            actUntilNanos = sentNanos + times.actFor().toNanos();
        }
        leading = isMine(lease);
        nextNanos = sentNanos + times.retry().toNanos();
    }

    /** Reports that a {@link Step.Write} failed because the Lease had changed. */
    public void refused(long nowNanos) {
        seen = null;
        upToDate = false;
        nextNanos = nowNanos;
    }

    /** Reports a failure with an unknown outcome. A write may have been applied, or may still be. */
    public void failed(long nowNanos) {
        upToDate = false;
        nextNanos = nowNanos + times.retry().dividedBy(2).toNanos();
    }

    /**
     * Returns the write that releases the Lease, or null if this candidate does not lead. Stop acting before sending
     * it.
     */
    public Step.@Nullable Write release() {
        Sighting last = seen;
        if (!leading || last == null) {
            return null;
        }
        LeaseRecord lease = last.lease();
        return new Step.Write(new LeaseRecord("", times.lease(), lease.transitions(), lease.version()));
    }

    /**
     * Returns how often this candidate has become the leader, or 0 if it does not lead. A leader may act only until
     * {@link #actUntilNanos}.
     */
    public long term() {
        return leading ? term : 0;
    }

    /** Returns the deadline for acting, which is valid only if {@link #term} is not 0. */
    public long actUntilNanos() {
        return actUntilNanos;
    }

    private boolean isMine(LeaseRecord lease) {
        return lease.holder().equals(candidate);
    }

    /** A missing Lease is not free, because it may have been deleted while a leader acts. */
    private static boolean isFree(LeaseRecord lease) {
        return lease.exists() && lease.holder().isEmpty();
    }

    private static long expiry(Sighting last) {
        return last.sinceNanos() + last.lease().duration().toNanos();
    }

    private static long earlier(long a, long b) {
        return a - b < 0 ? a : b;
    }
}
