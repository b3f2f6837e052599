// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.plan.LabelSelectors;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.application.Rollout;
import net.statemesh.zone.plan.application.Roster;
import net.statemesh.zone.plan.workload.Adoption;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.NewPods;
import net.statemesh.zone.plan.workload.OwnPods;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the pods of a ReplicaSet or ReplicationController, by the same rules as an application's replicas. A pod on
 * a draining node ({@code isLeaving}) is replaced before it is deleted. With a volume claim, the Recreate strategy or
 * an exhausted quota, it is evicted first.
 */
final class Replication {
    /**
     * The desired state.
     *
     * @param neverSideBySide whether a pod must be gone from a draining node before its replacement is created
     */
    record Wanted(
            int replicas,
            LabelSelector selector,
            PodTemplateSpec template,
            @Nullable Integer minReadySeconds,
            boolean neverSideBySide) {}

    /**
     * The state after the plan's deletions.
     *
     * @param refusal why missing pods cannot be created, or empty
     */
    record Found(int replicas, long fullyLabeled, long ready, long available, String refusal) {}

    private final Wanted wanted;
    private final OwnPods pods;
    private final NewPods newPods;
    private final boolean withoutOverlap;

    private Replication(Wanted wanted, OwnPods pods, NewPods newPods) {
        this.wanted = wanted;
        this.pods = pods;
        this.newPods = newPods;
        this.withoutOverlap = wanted.neverSideBySide()
                // The replacement fits the quota only after the old pod is gone.
                || newPods.refusal().contains("exceeded quota")
                || wanted.template().getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
    }

    /** Returns empty while adoptions or releases are pending. */
    static Optional<Found> plan(HasMetadata owner, Wanted wanted, Scene scene, WorkloadPlan plan) {
        List<Pod> own = Adoption.claim(owner, wanted.selector(), Pod.class, scene.stock(), plan);
        if (!plan.isEmpty()) {
            return Optional.empty();
        }
        Replication replication = new Replication(
                wanted,
                new OwnPods(own, wanted.minReadySeconds(), scene, plan),
                new NewPods(owner, wanted.selector(), scene, plan));
        if (!Metadata.isDeleting(owner)) {
            replication.keep();
        }
        return Optional.of(replication.found());
    }

    private void keep() {
        Roster roster = pods.roster();
        pods.endUnfit();
        Rollout step =
                Rollout.ofEquals(wanted.replicas(), holding(), replica -> !withoutOverlap && roster.isLeaving(replica));
        step.removals().forEach(removal -> pods.end(removal.replica(), removal.reason()));
        long ready = holding().stream().filter(pods::isReady).count();
        // A dead node may return, so its pods stay until their replacements are ready, unless they must not overlap.
        pods.all().stream()
                .filter(replica -> roster.life(replica) == NodeLife.DEAD)
                .filter(replica -> withoutOverlap || ready >= wanted.replicas() || pods.isEnding(replica))
                .forEach(replica -> pods.end(replica, Reason.NODE_DEAD));
        if (withoutOverlap && movesOne(ready)) {
            return;
        }
        for (int i = 0; i < step.create() && newPods.mayCreate(); i++) {
            newPods.create(newPods.from(wanted.template(), newPods.freeName("")));
        }
    }

    /**
     * Returns whether a pod is terminating on a draining node. If not, evicts the next one, but a ready one only when
     * all are ready.
     */
    private boolean movesOne(long ready) {
        List<Replica> leaving = pods.all().stream()
                .filter(replica -> pods.roster().isLeaving(replica)
                        && pods.roster().life(replica).reports())
                .toList();
        if (leaving.stream()
                .anyMatch(replica -> pods.isEnding(replica) && !Pods.waitsForFinalizersOnly(pods.pod(replica)))) {
            return true;
        }
        leaving.stream()
                .filter(replica -> pods.holdsItsPlace(replica) && (!replica.ready() || ready >= wanted.replicas()))
                .findFirst()
                .ifPresent(pods::evict);
        return false;
    }

    private List<Replica> holding() {
        return pods.all().stream().filter(pods::holdsItsPlace).toList();
    }

    private Found found() {
        List<Replica> active = holding().stream().filter(Replica::live).toList();
        LabelSelector everyLabel =
                new LabelSelector(List.of(), wanted.template().getMetadata().getLabels());
        return new Found(
                active.size(),
                active.stream()
                        .filter(replica -> LabelSelectors.matches(everyLabel, pods.pod(replica)))
                        .count(),
                active.stream().filter(pods::isReady).count(),
                active.stream().filter(pods::isAvailable).count(),
                active.size() < wanted.replicas() ? newPods.refusal() : "");
    }
}
