// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.deployment;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.ReplicationControllerCondition;
import io.fabric8.kubernetes.api.model.ReplicationControllerSpec;
import io.fabric8.kubernetes.api.model.ReplicationControllerStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.WorkloadReason;

/** Plans a ReplicaSet or a ReplicationController. */
public final class ReplicaSetPlanner {
    static final String REPLICA_FAILURE = "ReplicaFailure";

    private ReplicaSetPlanner() {}

    public static WorkloadPlan plan(ReplicaSet set, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        ReplicaSetSpec spec = set.getSpec();
        boolean recreates = scene.stock()
                .controllerOf(set, Deployment.class)
                .filter(DeploymentPlanner::recreates)
                .isPresent();
        Replication.Wanted wanted = new Replication.Wanted(
                Counts.of(spec.getReplicas()),
                spec.getSelector(),
                spec.getTemplate(),
                spec.getMinReadySeconds(),
                recreates);
        Replication.plan(set, wanted, scene, plan).ifPresent(found -> {
            ReplicaSetStatus status = Objects.requireNonNullElseGet(set.getStatus(), ReplicaSetStatus::new)
                    .edit()
                    .withObservedGeneration(set.getMetadata().getGeneration())
                    .withReplicas(found.replicas())
                    .withFullyLabeledReplicas(Counts.unlessZero(found.fullyLabeled()))
                    .withReadyReplicas(Counts.unlessZero(found.ready()))
                    .withAvailableReplicas(Counts.unlessZero(found.available()))
                    .build();
            status.setConditions(withFailure(
                    status.getConditions(),
                    ReplicaSetCondition::getType,
                    found,
                    new ReplicaSetCondition(
                            scene.timestamp(),
                            found.refusal(),
                            WorkloadReason.FAILED_CREATE,
                            "True",
                            REPLICA_FAILURE)));
            plan.status(set, set.edit().withStatus(status).build());
        });
        return plan;
    }

    public static WorkloadPlan plan(ReplicationController controller, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        ReplicationControllerSpec spec = controller.getSpec();
        Replication.Wanted wanted = new Replication.Wanted(
                Counts.of(spec.getReplicas()),
                new LabelSelector(List.of(), spec.getSelector()),
                spec.getTemplate(),
                spec.getMinReadySeconds(),
                false);
        Replication.plan(controller, wanted, scene, plan).ifPresent(found -> {
            ReplicationControllerStatus status = Objects.requireNonNullElseGet(
                            controller.getStatus(), ReplicationControllerStatus::new)
                    .edit()
                    .withObservedGeneration(controller.getMetadata().getGeneration())
                    .withReplicas(found.replicas())
                    .withFullyLabeledReplicas(Counts.unlessZero(found.fullyLabeled()))
                    .withReadyReplicas(Counts.unlessZero(found.ready()))
                    .withAvailableReplicas(Counts.unlessZero(found.available()))
                    .build();
            status.setConditions(withFailure(
                    status.getConditions(),
                    ReplicationControllerCondition::getType,
                    found,
                    new ReplicationControllerCondition(
                            scene.timestamp(),
                            found.refusal(),
                            WorkloadReason.FAILED_CREATE,
                            "True",
                            REPLICA_FAILURE)));
            plan.status(controller, controller.edit().withStatus(status).build());
        });
        return plan;
    }

    /**
     * Keeps the first failure while failures last, because each message names another pod and would rewrite the status.
     */
    private static <C> List<C> withFailure(
            List<C> conditions, Function<C, String> type, Replication.Found found, C failure) {
        Predicate<C> isFailure = condition -> REPLICA_FAILURE.equals(type.apply(condition));
        if (found.refusal().isEmpty()) {
            return conditions.stream().filter(isFailure.negate()).toList();
        }
        return conditions.stream().anyMatch(isFailure)
                ? conditions
                : Stream.concat(conditions.stream(), Stream.of(failure)).toList();
    }
}
