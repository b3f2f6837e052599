// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import java.time.Instant;
import java.util.Objects;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Write;

/**
 * One pod of a Job.
 *
 * @param index which part of an Indexed Job it works on; -1 without one
 * @param verdict what its failure means, if it has failed
 */
record Attempt(Pod pod, Replica replica, int index, Outcome outcome, FailurePolicy.Verdict verdict) {
    /** Keeps a pod in the API until its Job has counted it. */
    static final String FINALIZER = "batch.kubernetes.io/job-tracking";

    static final String INDEX = "batch.kubernetes.io/job-completion-index";
    /** On a pod: failures of its index before it that count. */
    static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    /** On a pod: those that do not. */
    static final String IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count";

    /** How it went. */
    enum Outcome {
        ACTIVE,
        /** It was told to end, and its Job waits to see how it does. */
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
                outcome == Outcome.FAILED
                        ? FailurePolicy.judge(spec.getPodFailurePolicy(), pod)
                        : FailurePolicy.Verdict.COUNT);
    }

    static boolean isIndexed(JobSpec spec) {
        return "Indexed".equals(spec.getCompletionMode());
    }

    static boolean isTracked(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(FINALIZER);
    }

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

    /** Failures of its index that count, its own among them. */
    long failures() {
        return Math.max(0, Metadata.number(pod, FAILURES)) + (outcome == Outcome.FAILED && !isIgnored() ? 1 : 0);
    }

    /** Those that do not. */
    long ignoredFailures() {
        return Math.max(0, Metadata.number(pod, IGNORED)) + (isIgnored() ? 1 : 0);
    }

    /** How many of its index failed before it. */
    long number() {
        return Math.max(0, Metadata.number(pod, FAILURES)) + Math.max(0, Metadata.number(pod, IGNORED));
    }

    /** Whether it failed by itself: only then a pause may help the next one. */
    boolean isOwnFault() {
        return Pods.phase(pod).equals(Pods.FAILED)
                && StatusConditions.of(pod, ConditionTypes.DISRUPTION_TARGET).isEmpty();
    }

    Instant endedAt() {
        return Objects.requireNonNullElse(replica.finishedAt(), replica.createdAt());
    }
}
