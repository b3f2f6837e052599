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

/** How many replicas each ReplicaSet of a Deployment is to have after one step. */
final class Sizes {
    /** On a ReplicaSet: what its Deployment wanted when it sized it last. */
    static final String DESIRED = "deployment.kubernetes.io/desired-replicas";
    /** On a ReplicaSet: how many pods its Deployment could have then. */
    static final String MOST = "deployment.kubernetes.io/max-replicas";

    private final List<ReplicaSet> sets;
    private final Bounds bounds;
    private final Map<String, Integer> next = new HashMap<>();

    /** @param sets in the order of their revisions */
    Sizes(List<ReplicaSet> sets, Bounds bounds) {
        this.sets = sets;
        this.bounds = bounds;
    }

    int of(ReplicaSet set) {
        return next.getOrDefault(Metadata.name(set), wanted(set));
    }

    /** Whether the number of replicas was changed since the sets were sized. */
    boolean areOutdated() {
        return active().stream()
                .map(set -> Metadata.number(set, DESIRED))
                .anyMatch(then -> then >= 0 && then != bounds.desired());
    }

    /** Follows a new number of replicas and rolls nothing out: in the midst of a rollout, each set keeps its share. */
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

    /** The newest grows as far as there is room; the others shrink as far as enough stay available, by what does not serve first. */
    void roll(ReplicaSet newest) {
        long room = othersHaveSeen(newest)
                ? bounds.most() - sets.stream().mapToLong(Sizes::wanted).sum()
                : 0;
        put(newest, Math.min(bounds.desired(), wanted(newest) + Math.max(0, room)));
        List<ReplicaSet> old =
                active().stream().filter(set -> !set.equals(newest)).toList();
        // those of the newest that are not available may never be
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

    /** @param othersAreGone whether no pod of another set may still run */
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

    /** Pods that are about to be ended do not count. */
    private static int available(ReplicaSet set) {
        return Math.min(wanted(set), counted(set, ReplicaSetStatus::getAvailableReplicas));
    }

    /** A set that was told to shrink has its pods until it has seen that. */
    private boolean othersHaveSeen(ReplicaSet newest) {
        return sets.stream().allMatch(set -> set.equals(newest) || isObserved(set));
    }
}
