// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import java.time.Instant;
import java.util.Objects;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.project.Suspension;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Write;

/**
 * One pod of a Job.
 *
 * @param index its completion index, or -1
 * @param verdict what the failure policy says if it has failed
 */
record Attempt(Pod pod, Replica replica, int index, Outcome outcome, FailurePolicy.Verdict verdict) {
    /** Keeps a pod in the API until its Job has counted it. */
    static final String FINALIZER = "batch.kubernetes.io/job-tracking";

    static final String INDEX = "batch.kubernetes.io/job-completion-index";
    /** The annotation with the counted earlier failures of the pod's index. */
    static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    /** The annotation with the ignored ones. */
    static final String IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count";

    enum Outcome {
        ACTIVE,
        /** The pod is terminating, and the Job waits for its result. */
        OPEN,
        SUCCEEDED,
        FAILED
    }

    static Attempt of(Pod pod, Replica replica, JobSpec spec) {
        long index = Metadata.number(pod, INDEX);
        Outcome outcome = outcome(pod, spec);
        return new Attempt(
                pod,
                replica,
                isIndexed(spec) && index < Counts.of(spec.getCompletions()) ? (int) index : -1,
                outcome,
                outcome == Outcome.FAILED ? verdict(pod, spec) : FailurePolicy.Verdict.COUNT);
    }

    private static FailurePolicy.Verdict verdict(Pod pod, JobSpec spec) {
        return Metadata.isDeleting(pod) && Metadata.annotations(pod).containsKey(Suspension.POD_ANNOTATION)
                ? new FailurePolicy.Verdict(FailurePolicy.IGNORE, "")
                : FailurePolicy.judge(spec.getPodFailurePolicy(), pod);
    }

    static boolean isIndexed(JobSpec spec) {
        return "Indexed".equals(spec.getCompletionMode());
    }

    static boolean isTracked(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(FINALIZER);
    }

    /** Returns the write that adds or removes the finalizer. */
    static Write tracking(Pod pod, boolean tracked) {
        ObjectMetaBuilder metadata = pod.getMetadata().edit().removeFromFinalizers(FINALIZER);
        return new Write.Update(
                pod,
                pod.edit()
                        .withMetadata((tracked ? metadata.addToFinalizers(FINALIZER) : metadata).build())
                        .build());
    }

    private static Outcome outcome(Pod pod, JobSpec spec) {
        if (Pods.isFinished(pod)) {
            return Pods.phase(pod).equals(Pods.SUCCEEDED) ? Outcome.SUCCEEDED : Outcome.FAILED;
        }
        if (!Metadata.isDeleting(pod)) {
            return Outcome.ACTIVE;
        }
        boolean awaitsTheEnd = spec.getPodFailurePolicy() != null || "Failed".equals(spec.getPodReplacementPolicy());
        return awaitsTheEnd && !Pods.waitsForFinalizersOnly(pod) ? Outcome.OPEN : Outcome.FAILED;
    }

    boolean isTracked() {
        return isTracked(pod);
    }

    boolean isTerminating() {
        return Metadata.isDeleting(pod) && !Pods.isFinished(pod) && !Pods.waitsForFinalizersOnly(pod);
    }

    boolean isIgnored() {
        return verdict.action().equals(FailurePolicy.IGNORE);
    }

    /** Returns the counted failures of its index, including its own. */
    long failures() {
        return Math.max(0, Metadata.number(pod, FAILURES)) + (outcome == Outcome.FAILED && !isIgnored() ? 1 : 0);
    }

    long ignoredFailures() {
        return Math.max(0, Metadata.number(pod, IGNORED)) + (isIgnored() ? 1 : 0);
    }

    /** Returns the number of earlier failures of its index. */
    long number() {
        return Math.max(0, Metadata.number(pod, FAILURES)) + Math.max(0, Metadata.number(pod, IGNORED));
    }

    /** Returns whether it failed without a disruption, the only case in which a backoff helps. */
    boolean isOwnFault() {
        return Pods.phase(pod).equals(Pods.FAILED)
                && StatusConditions.of(pod, ConditionTypes.DISRUPTION_TARGET).isEmpty();
    }

    Instant endedAt() {
        return Objects.requireNonNullElse(replica.finishedAt(), replica.createdAt());
    }
}
