// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.WorkloadReason;
import net.statemesh.zone.plan.workload.Write;

/** What is left to do when a Job is over or gone. */
public final class JobCleanup {
    private static final Duration CRON_LOOKS = Duration.ofSeconds(1);

    private JobCleanup() {}

    /** Whether a pod waits to be counted by a Job. */
    public static boolean isTracked(Pod pod) {
        return Attempt.isTracked(pod);
    }

    /** A pod that no Job will count any more loses its finalizer, or it could never be deleted. */
    public static WorkloadPlan plan(Pod pod, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        if (isTracked(pod) && scene.stock().controllerOf(pod, Job.class).isEmpty()) {
            plan.add(Attempt.tracking(pod, false));
        }
        return plan;
    }

    /** The same for the pods of a Job that has ended or is being deleted; then {@code ttlSecondsAfterFinished}. */
    static void over(Job job, Scene scene, WorkloadPlan plan) {
        if (!Jobs.isSomebodyElses(job)) {
            scene.stock().controlledBy(Pod.class, job.getMetadata().getNamespace(), Metadata.uid(job)).stream()
                    .filter(JobCleanup::isTracked)
                    .forEach(pod -> plan.add(Attempt.tracking(pod, false)));
        }
        Integer ttlSeconds = job.getSpec().getTtlSecondsAfterFinished();
        if (ttlSeconds == null || Metadata.isDeleting(job)) {
            return;
        }
        Instant ended = Jobs.end(job)
                .flatMap(end -> Metadata.time(end.getLastTransitionTime()))
                .orElse(Metadata.created(job));
        Duration left = Duration.between(scene.now(), ended.plusSeconds(ttlSeconds));
        if (left.isPositive()) {
            plan.recheck(left);
        } else if (isNewsToItsCronJob(job, scene)) {
            plan.recheck(CRON_LOOKS);
        } else {
            plan.add(
                    new Write.Delete(job, Write.Manner.GRACEFULLY),
                    Note.normal(WorkloadReason.SUCCESSFUL_DELETE, "Deleted " + ttlSeconds + " s after it finished"));
        }
    }

    /** Until the CronJob's status has it, the Job is the only proof that this run has taken place, and of how it ended. */
    private static boolean isNewsToItsCronJob(Job job, Scene scene) {
        return scene.stock()
                .controllerOf(job, CronJob.class)
                .filter(cron -> CronJobPlanner.hasNotTakenDown(cron, job, scene.now()))
                .isPresent();
    }
}
