// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.workload.Adoption;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.OwnPods;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.WorkloadReason;
import net.statemesh.zone.plan.workload.Write;

/**
 * Plans a Job. Adoptions and failing the pods of lost nodes take a pass of their own. Otherwise the status is written
 * first, so that it accounts for every pod that later writes change. A pod is tracked while it has the finalizer that
 * keeps it until it is counted.
 */
public final class JobPlanner {
    private static final String SUSPENDED = "Suspended";

    private final Job job;
    private final JobSpec spec;
    private final Scene scene;
    private final WorkloadPlan plan;
    private final OwnPods pods;
    private final List<Attempt> attempts;
    private final JobStatus status;
    private final List<Note> notes = new ArrayList<>();

    private JobPlanner(Job job, List<Pod> own, Scene scene, WorkloadPlan plan) {
        this.job = job;
        this.spec = job.getSpec();
        this.scene = scene;
        this.plan = plan;
        this.pods = new OwnPods(own, 0, scene, plan);
        this.attempts = pods.all().stream()
                .map(replica -> Attempt.of(pods.pod(replica), replica, spec))
                .toList();
        this.status = Objects.requireNonNullElseGet(job.getStatus(), JobStatus::new)
                .edit()
                .build();
    }

    public static WorkloadPlan plan(Job job, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        if (Metadata.isDeleting(job) || Jobs.end(job).isPresent()) {
            JobCleanup.over(job, scene, plan);
        } else if (!Jobs.isManagedExternally(job)) {
            List<Pod> own = Adoption.claim(job, job.getSpec().getSelector(), Pod.class, scene.stock(), plan);
            if (plan.isEmpty()) {
                new JobPlanner(job, own, scene, plan).decide();
            }
        }
        return plan;
    }

    private void decide() {
        attempts.forEach(this::failIfNodeIsLost);
        if (!plan.isEmpty()) {
            return;
        }
        Optional<JobEnd> written = JobEnd.written(job);
        if (written.isEmpty()) {
            suspendOrResume();
        }
        JobCount count = new JobCount(spec, status, attempts, written.isPresent());
        Optional<JobEnd> end = written.or(() -> JobEnd.of(spec, attempts, count, isOverdue()));
        List<Attempt> active = attempts.stream()
                .filter(attempt -> attempt.outcome() == Attempt.Outcome.ACTIVE)
                .toList();
        count.writeTo(status);
        status.setActive(Counts.unlessZero(active.size()));
        status.setReady((int)
                active.stream().filter(attempt -> attempt.replica().ready()).count());
        status.setTerminating(
                (int) attempts.stream().filter(Attempt::isTerminating).count());
        end.ifPresent(how -> conclude(how, active));
        plan.status(job, job.edit().withStatus(status).build());
        notes.forEach(plan::tell);
        count.released().forEach(attempt -> plan.add(Attempt.tracking(attempt.pod(), false)));
        if (end.isPresent()) {
            active.forEach(
                    attempt -> end(attempt, !end.get().success(), end.get().message()));
        } else {
            run(new JobPods(job, attempts, count), active);
        }
    }

    private void run(JobPods wanted, List<Attempt> active) {
        List<Attempt> surplus = wanted.surplus();
        surplus.forEach(attempt -> end(
                attempt,
                false,
                Boolean.TRUE.equals(spec.getSuspend()) ? "the Job is suspended" : "fewer pods are wanted"));
        List<Attempt> staying =
                active.stream().filter(attempt -> !surplus.contains(attempt)).toList();
        // These were adopted, or a previous master was about to delete them.
        staying.stream()
                .filter(attempt -> !attempt.isTracked())
                .forEach(attempt -> plan.add(Attempt.tracking(attempt.pod(), true)));
        wanted.createMissing(scene, plan);
        staying.stream()
                .filter(attempt -> attempt.isTracked() && pods.roster().isLeaving(attempt.replica()))
                .findFirst()
                .ifPresent(attempt -> pods.evict(attempt.replica()));
    }

    /**
     * Fails a pod whose node cannot report its result. The DisruptionTarget condition lets a failure policy distinguish
     * this from the pod's own failure.
     */
    private void failIfNodeIsLost(Attempt attempt) {
        Replica replica = attempt.replica();
        String reason = switch (pods.roster().life(replica)) {
            case DEAD -> Reason.NODE_DEAD;
            case LOST -> Reason.NODE_LOST;
            case GONE -> Reason.NODE_GONE;
            case READY, NOT_READY, SILENT -> "";
        };
        Pod pod = attempt.pod();
        if (reason.isEmpty() || Pods.isFinished(pod) || Pods.waitsForFinalizersOnly(pod)) {
            return;
        }
        String why = pods.roster().why(replica, reason);
        Pod failed = pod.edit()
                .editOrNewStatus()
                .withPhase(Pods.FAILED)
                .withReason(reason)
                .withMessage(why)
                .removeMatchingFromConditions(condition -> ConditionTypes.DISRUPTION_TARGET.equals(condition.getType()))
                .addNewCondition()
                .withType(ConditionTypes.DISRUPTION_TARGET)
                .withStatus("True")
                .withReason(reason)
                .withMessage(why)
                .withLastTransitionTime(scene.timestamp())
                .endCondition()
                .endStatus()
                .build();
        plan.add(
                new Write.Status(pod, failed),
                Note.warning(reason, "Marked pod as failed: " + replica.name() + " on " + replica.node() + ": " + why));
        // A returning node stops deleted pods.
        plan.add(new Write.Delete(pod, Write.Manner.AFTER_A_CHANGE));
    }

    /**
     * Deletes a pod.
     *
     * @param counts whether it counts as a failure
     */
    private void end(Attempt attempt, boolean counts, String why) {
        boolean untrack = !counts && attempt.isTracked();
        if (untrack) {
            plan.add(Attempt.tracking(attempt.pod(), false));
        }
        plan.add(
                new Write.Delete(attempt.pod(), untrack ? Write.Manner.AFTER_A_CHANGE : Write.Manner.GRACEFULLY),
                Note.normal(
                        WorkloadReason.SUCCESSFUL_DELETE,
                        "Deleted pod: " + attempt.replica().name() + ": " + why));
    }

    /** Resuming resets the start time, from which the deadline counts. */
    private void suspendOrResume() {
        boolean suspend = Boolean.TRUE.equals(spec.getSuspend());
        boolean suspended = Jobs.condition(job, SUSPENDED).isPresent();
        if (suspend && !suspended) {
            set(SUSPENDED, "True", "JobSuspended", "Job suspended");
            notes.add(Note.normal(SUSPENDED, "Job suspended"));
        } else if (!suspend && suspended) {
            set(SUSPENDED, "False", "JobResumed", "Job resumed");
            notes.add(Note.normal("Resumed", "Job resumed"));
        }
        if (!suspend && (suspended || status.getStartTime() == null)) {
            status.setStartTime(scene.timestamp());
        }
    }

    private boolean isOverdue() {
        if (spec.getActiveDeadlineSeconds() == null || Boolean.TRUE.equals(spec.getSuspend())) {
            return false;
        }
        Instant started = Metadata.time(status.getStartTime()).orElse(scene.now());
        Duration left =
                Duration.between(scene.now(), started.plusSeconds(Counts.bounded(spec.getActiveDeadlineSeconds())));
        plan.recheck(left);
        return !left.isPositive();
    }

    private void conclude(JobEnd end, List<Attempt> active) {
        if (Jobs.condition(job, end.firstCondition()).isEmpty()) {
            set(end.firstCondition(), "True", end.reason(), end.message());
        }
        if (!active.isEmpty()
                || attempts.stream().anyMatch(attempt -> attempt.isTracked() || attempt.isTerminating())) {
            return;
        }
        set(end.finalCondition(), "True", end.reason(), end.message());
        if (end.success()) {
            status.setCompletionTime(scene.timestamp());
        }
        notes.add(
                end.success() ? Note.normal("Completed", "Job completed") : Note.warning(end.reason(), end.message()));
    }

    private void set(String type, String holds, String reason, String message) {
        List<JobCondition> conditions = new ArrayList<>(status.getConditions());
        conditions.removeIf(condition -> type.equals(condition.getType()));
        conditions.add(new JobCondition(scene.timestamp(), scene.timestamp(), message, reason, holds, type));
        status.setConditions(conditions);
    }
}
