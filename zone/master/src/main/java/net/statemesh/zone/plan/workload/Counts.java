// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.IntOrString;
import org.jspecify.annotations.Nullable;

/** Converts the optional counts and percentages of specs and statuses. */
public final class Counts {
    private static final int WHOLE = 100;

    private Counts() {}

    public static int of(@Nullable Integer field) {
        return field == null ? 0 : field;
    }

    /** Returns null for 0, which Kubernetes omits. */
    public static @Nullable Integer unlessZero(long count) {
        return count == 0 ? null : (Integer) bounded(count);
    }

    public static int bounded(long count) {
        return Math.clamp(count, 0, Integer.MAX_VALUE);
    }

    /** Resolves a number or a percentage of the total. */
    public static int roundedUp(@Nullable IntOrString share, int total, int absent) {
        return share == null ? absent : scaled(share, total, WHOLE - 1);
    }

    /** Resolves a number or a percentage of the total. */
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
