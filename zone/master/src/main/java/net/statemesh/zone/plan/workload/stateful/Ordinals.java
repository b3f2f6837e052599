// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.stateful;

import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import net.statemesh.zone.plan.workload.Counts;

/** The numbers that a StatefulSet wants pods for, from {@code first} up to and without {@code end}. */
record Ordinals(long first, long end) {
    static Ordinals of(StatefulSetSpec spec) {
        long first =
                spec.getOrdinals() == null ? 0 : Counts.of(spec.getOrdinals().getStart());
        return new Ordinals(first, first + Counts.of(spec.getReplicas()));
    }

    /** The number in {@code STEM-NUMBER}; -1 for any other name. */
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
