// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.IntOrString;
import org.jspecify.annotations.Nullable;

/** Numbers as specs and statuses have them. */
public final class Counts {
    private static final int WHOLE = 100;

    private Counts() {}

    /** Absent means none. */
    public static int of(@Nullable Integer field) {
        return field == null ? 0 : field;
    }

    /** For a field that Kubernetes leaves out when it is 0. */
    public static @Nullable Integer unlessZero(long count) {
        return count == 0 ? null : (Integer) bounded(count);
    }

    public static int bounded(long count) {
        return Math.clamp(count, 0, Integer.MAX_VALUE);
    }

    /** A number, or a percentage of the total. */
    public static int roundedUp(@Nullable IntOrString share, int total, int absent) {
        return share == null ? absent : scaled(share, total, WHOLE - 1);
    }

    /** A number, or a percentage of the total. */
    public static int roundedDown(@Nullable IntOrString share, int total, int absent) {
        return share == null ? absent : scaled(share, total, 0);
    }

    private static int scaled(IntOrString share, int total, int rounding) {
        String percent = share.getStrVal();
        return percent == null
                ? of(share.getIntVal())
                : bounded((Long.parseLong(percent.replace("%", "")) * total + rounding) / WHOLE);
    }
}
