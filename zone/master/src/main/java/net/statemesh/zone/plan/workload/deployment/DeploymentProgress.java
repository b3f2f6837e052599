// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import org.jspecify.annotations.Nullable;

/** Computes a Deployment's status, with the conditions by which kubectl, Helm and Argo CD follow a rollout. */
final class DeploymentProgress {
    private static final String PROGRESSING = "Progressing";
    private static final String COMPLETE = "NewReplicaSetAvailable";
    private static final String TIMED_OUT = "ProgressDeadlineExceeded";
    private static final String PAUSED = "DeploymentPaused";

    private final Deployment deployment;
    private final List<ReplicaSet> sets;
    private final @Nullable ReplicaSet newest;
    private final Scene scene;
    private final Bounds bounds;
    private final DeploymentStatus before;
    private final DeploymentStatus status;
    private final Map<String, DeploymentCondition> conditions = new LinkedHashMap<>();

    DeploymentProgress(Deployment deployment, List<ReplicaSet> sets, @Nullable ReplicaSet newest, Scene scene) {
        this.deployment = deployment;
        this.sets = sets;
        this.newest = newest;
        this.scene = scene;
        this.bounds = Bounds.of(deployment);
        this.before = Objects.requireNonNullElseGet(deployment.getStatus(), DeploymentStatus::new);
        before.getConditions().forEach(condition -> conditions.put(condition.getType(), condition));
        long available = sum(ReplicaSetStatus::getAvailableReplicas);
        this.status = before.edit()
                .withObservedGeneration(deployment.getMetadata().getGeneration())
                .withReplicas(Counts.unlessZero(sum(ReplicaSetStatus::getReplicas)))
                .withUpdatedReplicas(
                        Counts.unlessZero(newest == null ? 0 : Sizes.counted(newest, ReplicaSetStatus::getReplicas)))
                .withReadyReplicas(Counts.unlessZero(sum(ReplicaSetStatus::getReadyReplicas)))
                .withAvailableReplicas(Counts.unlessZero(available))
                .withUnavailableReplicas(Counts.unlessZero(
                        Math.max(0, sets.stream().mapToLong(Sizes::wanted).sum() - available)))
                .build();
    }

    boolean isComplete() {
        return newest != null
                && old(status) == 0
                && Counts.of(status.getUpdatedReplicas()) == bounds.desired()
                && Counts.of(status.getAvailableReplicas()) == bounds.desired();
    }

    void report(WorkloadPlan plan) {
        if (Counts.of(status.getAvailableReplicas()) >= bounds.leastAvailable()) {
            set("Available", "True", "MinimumReplicasAvailable", "Deployment has minimum availability.");
        } else {
            set("Available", "False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.");
        }
        Optional<Note> stuck = progress(plan);
        sets.reversed().stream()
                .flatMap(set -> set.getStatus() == null ? Stream.empty() : set.getStatus().getConditions().stream())
                .filter(condition -> condition.getType().equals(ReplicaSetPlanner.REPLICA_FAILURE))
                .findFirst()
                .ifPresentOrElse(
                        failure ->
                                set(failure.getType(), failure.getStatus(), failure.getReason(), failure.getMessage()),
                        () -> conditions.remove(ReplicaSetPlanner.REPLICA_FAILURE));
        status.setConditions(List.copyOf(conditions.values()));
        plan.status(deployment, deployment.edit().withStatus(status).build());
        stuck.ifPresent(plan::tell);
    }

    /** Updates the Progressing condition, and returns an Event if the deadline has just passed. */
    private Optional<Note> progress(WorkloadPlan plan) {
        if (DeploymentPlanner.isPaused(deployment)) {
            set(PROGRESSING, "Unknown", PAUSED, "Deployment is paused");
            return Optional.empty();
        }
        if (newest == null) {
            set(PROGRESSING, "False", "ReplicaSetCreateError", "Failed to create new replica set: " + scene.refusal());
            return Optional.empty();
        }
        String subject = "ReplicaSet \"" + Metadata.name(newest) + "\" ";
        DeploymentCondition last = conditions.get(PROGRESSING);
        // A condition about another ReplicaSet or a pause does not apply to this rollout.
        boolean isAboutIt = last != null && String.valueOf(last.getMessage()).startsWith(subject);
        String said = last != null && isAboutIt ? String.valueOf(last.getReason()) : "";
        if (isComplete() || (said.equals(COMPLETE) && old(status) == 0)) {
            set(PROGRESSING, "True", COMPLETE, subject + "has successfully progressed.");
            return Optional.empty();
        }
        if (said.isEmpty() || said.equals(COMPLETE) || hasAdvanced()) {
            set(PROGRESSING, "True", "ReplicaSetUpdated", subject + "is progressing.");
            conditions.computeIfPresent(
                    PROGRESSING,
                    (_, condition) -> condition
                            .edit()
                            .withLastUpdateTime(scene.timestamp())
                            .build());
        }
        DeploymentCondition now = Objects.requireNonNull(conditions.get(PROGRESSING));
        int deadlineSeconds =
                Objects.requireNonNullElse(deployment.getSpec().getProgressDeadlineSeconds(), Integer.MAX_VALUE);
        Duration left = Duration.between(
                scene.now(),
                Metadata.time(now.getLastUpdateTime()).orElse(scene.now()).plusSeconds(deadlineSeconds + 1L));
        plan.recheck(left);
        if (left.isPositive() || TIMED_OUT.equals(now.getReason())) {
            return Optional.empty();
        }
        set(PROGRESSING, "False", TIMED_OUT, subject + "has timed out progressing.");
        return Optional.of(Note.warning(TIMED_OUT, subject + "has made no progress for " + deadlineSeconds + " s"));
    }

    private boolean hasAdvanced() {
        return Counts.of(status.getUpdatedReplicas()) > Counts.of(before.getUpdatedReplicas())
                || old(status) < old(before)
                || Counts.of(status.getReadyReplicas()) > Counts.of(before.getReadyReplicas())
                || Counts.of(status.getAvailableReplicas()) > Counts.of(before.getAvailableReplicas());
    }

    private static int old(DeploymentStatus status) {
        return Counts.of(status.getReplicas()) - Counts.of(status.getUpdatedReplicas());
    }

    private long sum(Function<ReplicaSetStatus, @Nullable Integer> field) {
        return sets.stream().mapToLong(set -> Sizes.counted(set, field)).sum();
    }

    private void set(String type, String holds, String reason, String message) {
        DeploymentCondition last = conditions.get(type);
        String since =
                last != null && holds.equals(last.getStatus()) ? last.getLastTransitionTime() : scene.timestamp();
        if (last == null
                || !holds.equals(last.getStatus())
                || !Objects.equals(reason, last.getReason())
                || !Objects.equals(message, last.getMessage())) {
            conditions.put(type, new DeploymentCondition(since, scene.timestamp(), message, reason, holds, type));
        }
    }
}
