// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import net.statemesh.zone.plan.workload.daemon.DaemonSetPlanner;
import net.statemesh.zone.plan.workload.deployment.DeploymentPlanner;
import net.statemesh.zone.plan.workload.deployment.ReplicaSetPlanner;
import net.statemesh.zone.plan.workload.job.CronJobPlanner;
import net.statemesh.zone.plan.workload.job.JobCleanup;
import net.statemesh.zone.plan.workload.job.JobPlanner;
import net.statemesh.zone.plan.workload.scaling.BudgetPlanner;
import net.statemesh.zone.plan.workload.stateful.StatefulSetPlanner;

/**
 * The kinds that are planned from a {@link Scene} alone, which excludes HorizontalPodAutoscalers. A planner may read
 * more kinds than {@link #reliesOn} lists, such as Nodes.
 */
public enum Workload {
    DEPLOYMENT(Deployment.class, DeploymentPlanner::plan, List.of(ReplicaSet.class, Pod.class)),
    REPLICA_SET(ReplicaSet.class, ReplicaSetPlanner::plan, List.of(Pod.class)),
    REPLICATION_CONTROLLER(ReplicationController.class, ReplicaSetPlanner::plan, List.of(Pod.class)),
    STATEFUL_SET(
            StatefulSet.class,
            StatefulSetPlanner::plan,
            List.of(Pod.class, ControllerRevision.class, PersistentVolumeClaim.class)),
    DAEMON_SET(DaemonSet.class, DaemonSetPlanner::plan, List.of(Pod.class, ControllerRevision.class)),
    JOB(Job.class, JobPlanner::plan, List.of(Pod.class, CronJob.class)),
    CRON_JOB(CronJob.class, CronJobPlanner::plan, List.of(Job.class)),
    BUDGET(PodDisruptionBudget.class, BudgetPlanner::plan, List.of(Pod.class)),
    /** A pod whose Job is gone. */
    POD(Pod.class, JobCleanup::plan, List.of(Job.class));

    private final Class<? extends HasMetadata> type;

    @SuppressWarnings("ImmutableEnumChecker") // The planner is a pure function.
    private final BiFunction<HasMetadata, Scene, WorkloadPlan> planner;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<Class<? extends HasMetadata>> reliesOn;

    <T extends HasMetadata> Workload(
            Class<T> type, BiFunction<T, Scene, WorkloadPlan> planner, List<Class<? extends HasMetadata>> others) {
        this.type = type;
        this.planner = (object, scene) -> planner.apply(type.cast(object), scene);
        this.reliesOn = Stream.<Class<? extends HasMetadata>>concat(Stream.of(type), others.stream())
                .toList();
    }

    public static Optional<Workload> ofKind(String kind) {
        return Stream.of(values())
                .filter(workload -> workload.kind().equals(kind))
                .findFirst();
    }

    public String kind() {
        return type.getSimpleName();
    }

    public Class<? extends HasMetadata> type() {
        return type;
    }

    /** Returns the kinds whose caches must reflect all writes of masters before a plan is applied. */
    public List<Class<? extends HasMetadata>> reliesOn() {
        return reliesOn;
    }

    /** Returns whether its pods move when their node is dead, drained or expelled. */
    public boolean movesItsPods() {
        return this == REPLICA_SET || this == REPLICATION_CONTROLLER || this == STATEFUL_SET || this == JOB;
    }

    public WorkloadPlan plan(HasMetadata object, Scene scene) {
        return planner.apply(object, scene);
    }
}
