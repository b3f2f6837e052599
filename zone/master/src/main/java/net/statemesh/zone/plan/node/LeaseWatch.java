// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.node;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long nodes have not renewed their Leases. It uses the master's clock at the time a renewal is seen, so
 * the nodes' clocks may be wrong. A node counts as reporting only after its renewal time was seen to change. The caller
 * detects gaps in observation, such as an API outage or a suspend, and calls {@link #startAnew}. Not thread-safe.
 */
public final class LeaseWatch {
    public static final Duration SILENT_AFTER = Duration.ofSeconds(40);
    /** After this silence, a node's replicas are replaced. */
    public static final Duration LOST_AFTER = Duration.ofMinutes(5);

    /** A node's state according to its Lease. */
    public enum Verdict {
        /** Neither a renewal nor enough silence was seen, so the previous state stays. */
        UNDECIDED,
        REPORTS,
        SILENT,
        LOST
    }

    private record Seen(@Nullable String renewal, long atNanos, boolean renewed, long renewals) {}

    private final Map<String, Seen> seen = new HashMap<>();

    /**
     * Records a Lease's current state.
     *
     * @param renewal the time that the node wrote, compared only for equality
     * @param nowNanos the master's monotonic clock
     */
    public void observe(String node, @Nullable String renewal, long nowNanos) {
        Seen before = seen.get(node);
        if (before == null || (renewal != null && !renewal.equals(before.renewal()))) {
            boolean renewed = before != null && before.renewal() != null;
            long renewals = before == null ? 0 : before.renewals() + 1;
            seen.put(node, new Seen(renewal, nowNanos, renewed, renewals));
        }
    }

    /** Restarts all timers. */
    public void startAnew(long nowNanos) {
        seen.replaceAll((node, before) -> new Seen(before.renewal(), nowNanos, false, before.renewals()));
    }

    /** Returns the number of renewals seen. */
    public long renewals(String node) {
        Seen last = seen.get(node);
        return last == null ? 0 : last.renewals();
    }

    public void forget(String node) {
        seen.remove(node);
    }

    /** Returns the verdict, and starts the timer of an unknown node. */
    public Verdict judge(String node, long nowNanos) {
        observe(node, null, nowNanos);
        Seen last = seen.get(node);
        long silentNanos = last == null ? 0 : nowNanos - last.atNanos();
        if (silentNanos >= LOST_AFTER.toNanos()) {
            return Verdict.LOST;
        }
        if (silentNanos >= SILENT_AFTER.toNanos()) {
            return Verdict.SILENT;
        }
        return last != null && last.renewed() ? Verdict.REPORTS : Verdict.UNDECIDED;
    }
}
