// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.stateful;

import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import net.statemesh.zone.plan.workload.Counts;

/** A StatefulSet's desired ordinals, from {@code first} inclusive to {@code end} exclusive. */
record Ordinals(long first, long end) {
    static Ordinals of(StatefulSetSpec spec) {
        long first =
                spec.getOrdinals() == null ? 0 : Counts.of(spec.getOrdinals().getStart());
        return new Ordinals(first, first + Counts.of(spec.getReplicas()));
    }

    /** Returns the number in {@code STEM-NUMBER}, or -1 for any other name. */
    static long in(String name, String stem) {
        String rest = name.startsWith(stem + "-") ? name.substring(stem.length() + 1) : "";
        return rest.matches("0|[1-9][0-9]{0,9}") ? Long.parseLong(rest) : -1;
    }

    boolean has(long ordinal) {
        return ordinal >= first && ordinal < end;
    }

    long size() {
        return end - first;
    }
}
