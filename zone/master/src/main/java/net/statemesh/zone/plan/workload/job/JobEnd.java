// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.SuccessPolicyRule;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import net.statemesh.api.Reason;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Pods;

/**
 * A Job's outcome. It is first written as an interim condition, and becomes final when all pods have terminated and are
 * counted.
 */
record JobEnd(boolean success, String reason, String message) {
    private static final String WILL_SUCCEED = "SuccessCriteriaMet";
    private static final String WILL_FAIL = "FailureTarget";

    String firstCondition() {
        return success ? WILL_SUCCEED : WILL_FAIL;
    }

    String finalCondition() {
        return success ? Jobs.COMPLETE : Jobs.FAILED;
    }

    /** Returns the outcome in the Job's interim condition. */
    static Optional<JobEnd> written(Job job) {
        return Jobs.condition(job, WILL_FAIL)
                .or(() -> Jobs.condition(job, WILL_SUCCEED))
                .map(condition -> new JobEnd(
                        condition.getType().equals(WILL_SUCCEED), condition.getReason(), condition.getMessage()));
    }

    /**
     * Returns the outcome, if it is decided.
     *
     * @param overdue whether the deadline has passed
     */
    static Optional<JobEnd> of(JobSpec spec, List<Attempt> attempts, JobCount count, boolean overdue) {
        // A Job that completed while no master was running does not fail by its deadline.
        boolean done = isComplete(spec, attempts, count);
        return attempts.stream()
                .filter(attempt ->
                        attempt.isTracked() && attempt.verdict().action().equals(FailurePolicy.FAIL_JOB))
                .findFirst()
                .flatMap(attempt ->
                        failure(true, "PodFailurePolicy", attempt.verdict().why()))
                .or(() -> failure(
                        isPastBackoffLimit(spec, attempts, count),
                        "BackoffLimitExceeded",
                        "Job has reached the specified backoff limit"))
                .or(() -> failure(
                        overdue && !done, Reason.DEADLINE_EXCEEDED, "Job was active longer than specified deadline"))
                .or(() -> failure(
                        spec.getMaxFailedIndexes() != null && count.failedIndexes() > spec.getMaxFailedIndexes(),
                        "MaxFailedIndexesExceeded",
                        "Job has exceeded the specified maximal number of failed indexes"))
                .or(() -> failure(
                        count.failedIndexes() > 0
                                && count.failedIndexes() + count.succeeded() >= Counts.of(spec.getCompletions()),
                        "FailedIndexes",
                        "Job has failed indexes"))
                .or(() -> bySuccessPolicy(spec, count))
                .or(() -> done
                        ? Optional.of(
                                new JobEnd(true, "CompletionsReached", "Reached expected number of succeeded pods"))
                        : Optional.empty());
    }

    private static Optional<JobEnd> failure(boolean holds, String reason, String message) {
        return holds ? Optional.of(new JobEnd(false, reason, message)) : Optional.empty();
    }

    /** Without {@code completions}, a Job is complete when one pod has succeeded and none is active. */
    private static boolean isComplete(JobSpec spec, List<Attempt> attempts, JobCount count) {
        return spec.getCompletions() == null
                ? count.succeeded() > 0
                        && attempts.stream().noneMatch(attempt -> attempt.outcome() == Attempt.Outcome.ACTIVE)
                : count.succeeded() >= spec.getCompletions();
    }

    /** Container restarts count too. */
    private static boolean isPastBackoffLimit(JobSpec spec, List<Attempt> attempts, JobCount count) {
        int limit = Objects.requireNonNullElse(spec.getBackoffLimit(), Integer.MAX_VALUE);
        long restarts = attempts.stream()
                .filter(attempt -> attempt.outcome() == Attempt.Outcome.ACTIVE
                        && "OnFailure".equals(attempt.pod().getSpec().getRestartPolicy()))
                .flatMap(attempt -> Pods.containers(attempt.pod()))
                .mapToLong(container -> Counts.of(container.getRestartCount()))
                .sum();
        return count.failed() > limit || restarts >= Math.max(1, limit);
    }

    private static Optional<JobEnd> bySuccessPolicy(JobSpec spec, JobCount count) {
        List<SuccessPolicyRule> rules = spec.getSuccessPolicy() == null
                ? List.of()
                : spec.getSuccessPolicy().getRules();
        return IntStream.range(0, rules.size())
                .filter(i -> holds(rules.get(i), spec, count))
                .mapToObj(i -> new JobEnd(true, "SuccessPolicy", "Matched rules at index " + i))
                .findFirst();
    }

    private static boolean holds(SuccessPolicyRule rule, JobSpec spec, JobCount count) {
        BitSet named = Indexes.parse(rule.getSucceededIndexes(), Counts.of(spec.getCompletions()));
        int reached = rule.getSucceededIndexes() == null ? count.succeeded() : count.succeededOf(named);
        return reached > 0 && reached >= Objects.requireNonNullElse(rule.getSucceededCount(), named.cardinality());
    }
}
