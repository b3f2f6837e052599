// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import org.jspecify.annotations.Nullable;

/** Computes the size of each of a Deployment's ReplicaSets after one step. */
final class Sizes {
    /** The annotation with the Deployment's replicas when the ReplicaSet was last sized. */
    static final String DESIRED = "deployment.kubernetes.io/desired-replicas";
    /** The annotation with the replicas plus surge at that time. */
    static final String MOST = "deployment.kubernetes.io/max-replicas";

    private final List<ReplicaSet> sets;
    private final Bounds bounds;
    private final Map<String, Integer> next = new HashMap<>();

    /** Takes the ReplicaSets in revision order. */
    Sizes(List<ReplicaSet> sets, Bounds bounds) {
        this.sets = sets;
        this.bounds = bounds;
    }

    int of(ReplicaSet set) {
        return next.getOrDefault(Metadata.name(set), wanted(set));
    }

    /** Returns whether the Deployment was scaled since its ReplicaSets were sized. */
    boolean areOutdated() {
        return active().stream()
                .map(set -> Metadata.number(set, DESIRED))
                .anyMatch(then -> then >= 0 && then != bounds.desired());
    }

    /**
     * Applies a new replica count without advancing the rollout. During a rollout, ReplicaSets scale proportionally.
     */
    void scale(ReplicaSet newest) {
        List<ReplicaSet> active = active();
        if (active.size() <= 1 || (wanted(newest) == bounds.desired() && available(newest) == bounds.desired())) {
            ReplicaSet only = active.size() == 1 ? active.getFirst() : newest;
            sets.forEach(set -> put(set, set.equals(only) ? bounds.desired() : 0));
            return;
        }
        if (active.stream().allMatch(set -> Metadata.number(set, DESIRED) == bounds.desired())) {
            return;
        }
        long total = active.stream().mapToLong(Sizes::wanted).sum();
        long left = bounds.most();
        for (ReplicaSet set : active) {
            long mostThen = Metadata.number(set, MOST);
            put(set, Math.round((double) wanted(set) * bounds.most() / (mostThen > 0 ? mostThen : total)));
            left -= of(set);
        }
        for (ReplicaSet set : active.reversed().stream()
                .sorted(Comparator.comparingInt(Sizes::wanted).reversed())
                .toList()) {
            int rounded = of(set);
            put(set, rounded + left);
            left -= of(set) - rounded;
        }
    }

    /**
     * Grows the newest ReplicaSet within the surge, and shrinks the others within the availability limit, unavailable
     * pods first.
     */
    void roll(ReplicaSet newest) {
        long headroom = othersHaveSeen(newest)
                ? bounds.most() - sets.stream().mapToLong(Sizes::wanted).sum()
                : 0;
        put(newest, Math.min(bounds.desired(), wanted(newest) + Math.max(0, headroom)));
        List<ReplicaSet> old =
                active().stream().filter(set -> !set.equals(newest)).toList();
        // Unavailable pods of the newest ReplicaSet may never become available.
        long spare = old.stream().mapToLong(Sizes::wanted).sum()
                + Math.min(of(newest), available(newest))
                - bounds.leastAvailable();
        for (ReplicaSet set : old) {
            spare -= shrink(set, Math.min(spare, wanted(set) - available(set)));
        }
        for (ReplicaSet set : old) {
            spare -= shrink(set, spare);
        }
    }

    /** Scales the old ReplicaSets to zero, and the newest up once none of their pods can still run. */
    void recreate(ReplicaSet newest, boolean othersAreGone) {
        boolean mayStart =
                othersAreGone && othersHaveSeen(newest) && active().stream().allMatch(newest::equals);
        sets.forEach(set -> put(set, 0));
        put(newest, mayStart ? bounds.desired() : Math.min(bounds.desired(), wanted(newest)));
    }

    private long shrink(ReplicaSet set, long atMost) {
        long by = Math.clamp(atMost, 0, of(set));
        put(set, of(set) - by);
        return by;
    }

    private void put(ReplicaSet set, long replicas) {
        next.put(Metadata.name(set), Counts.bounded(replicas));
    }

    private List<ReplicaSet> active() {
        return sets.stream().filter(set -> wanted(set) > 0).toList();
    }

    static int wanted(ReplicaSet set) {
        return Counts.of(set.getSpec().getReplicas());
    }

    static int counted(ReplicaSet set, Function<ReplicaSetStatus, @Nullable Integer> field) {
        return set.getStatus() == null ? 0 : Counts.of(field.apply(set.getStatus()));
    }

    static boolean isObserved(ReplicaSet set) {
        return set.getStatus() != null
                && Objects.equals(
                        set.getStatus().getObservedGeneration(),
                        set.getMetadata().getGeneration());
    }

    /** Excludes pods that are about to be deleted. */
    private static int available(ReplicaSet set) {
        return Math.min(wanted(set), counted(set, ReplicaSetStatus::getAvailableReplicas));
    }

    /** A scaled-down ReplicaSet keeps its pods until it has observed the change. */
    private boolean othersHaveSeen(ReplicaSet newest) {
        return sets.stream().allMatch(set -> set.equals(newest) || isObserved(set));
    }
}
