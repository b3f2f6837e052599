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

/** Cleans up after a finished or deleted Job. */
public final class JobCleanup {
    private static final Duration CRON_JOB_POLL = Duration.ofSeconds(1);

    private JobCleanup() {}

    /** Returns whether the pod has the Job tracking finalizer. */
    public static boolean isTracked(Pod pod) {
        return Attempt.isTracked(pod);
    }

    /** Removes the finalizer of a pod whose Job is gone, so that the pod can be deleted. */
    public static WorkloadPlan plan(Pod pod, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        if (isTracked(pod) && scene.stock().controllerOf(pod, Job.class).isEmpty()) {
            plan.add(Attempt.tracking(pod, false));
        }
        return plan;
    }

    /** Removes the finalizers of a finished or terminating Job's pods, and applies {@code ttlSecondsAfterFinished}. */
    static void over(Job job, Scene scene, WorkloadPlan plan) {
        if (!Jobs.isManagedExternally(job)) {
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
        } else if (isUnrecordedByCronJob(job, scene)) {
            plan.recheck(CRON_JOB_POLL);
        } else {
            plan.add(
                    new Write.Delete(job, Write.Manner.GRACEFULLY),
                    Note.normal(WorkloadReason.SUCCESSFUL_DELETE, "Deleted " + ttlSeconds + " s after it finished"));
        }
    }

    /** Until the CronJob's status records the run, the Job is the only evidence of it. */
    private static boolean isUnrecordedByCronJob(Job job, Scene scene) {
        return scene.stock()
                .controllerOf(job, CronJob.class)
                .filter(cron -> CronJobPlanner.hasNotRecorded(cron, job, scene.now()))
                .isPresent();
    }
}
