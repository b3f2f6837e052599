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

/** Keeps a number of equal pods, by the rules of an application's replicas: the part that ReplicaSet and ReplicationController share. */
final class Replication {
    /**
     * What is wanted.
     *
     * @param neverSideBySide whether a pod must be gone from a drained node before its successor comes
     */
    record Wanted(
            int replicas,
            LabelSelector selector,
            PodTemplateSpec template,
            @Nullable Integer minReadySeconds,
            boolean neverSideBySide) {}

    /**
     * What there is once the plan's pods have been ended.
     *
     * @param refusal why missing pods cannot be made; empty when none are missing, or they can
     */
    record Found(int replicas, long fullyLabeled, long ready, long available, String refusal) {}

    private final Wanted wanted;
    private final OwnPods pods;
    private final NewPods newPods;
    private final boolean takesTurns;

    private Replication(Wanted wanted, OwnPods pods, NewPods newPods) {
        this.wanted = wanted;
        this.pods = pods;
        this.newPods = newPods;
        this.takesTurns = wanted.neverSideBySide()
                // the successor has room only when the old one is gone
                || newPods.refusal().contains("exceeded quota")
                || wanted.template().getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
    }

    /** Empty while it is not settled which pods are the owner's. */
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
                Rollout.ofEquals(wanted.replicas(), holding(), replica -> !takesTurns && roster.isLeaving(replica));
        step.removals().forEach(removal -> pods.end(removal.replica(), removal.reason()));
        long ready = holding().stream().filter(pods::isReady).count();
        // a dead node may return with its pods, so they are given up when others serve; but one pod at a time can have
        // a volume
        pods.all().stream()
                .filter(replica -> roster.life(replica) == NodeLife.DEAD)
                .filter(replica -> takesTurns || ready >= wanted.replicas() || pods.isEnding(replica))
                .forEach(replica -> pods.end(replica, Reason.NODE_DEAD));
        if (takesTurns && movesOne(ready)) {
            return;
        }
        for (int i = 0; i < step.create() && newPods.mayCreate(); i++) {
            newPods.create(newPods.from(wanted.template(), newPods.freeName("")));
        }
    }

    /** Whether a pod is on its way off a drained node. The next that serves goes when all serve again. */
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
