// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.UncountedTerminatedPods;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.zone.plan.workload.Counts;

/**
 * Counts each finished pod exactly once, despite failovers and pod deletions. This takes three writes: the UID is added
 * to {@code status.uncountedTerminatedPods}, the pod's finalizer is removed, and the UID is replaced by a higher count.
 * Completed indexes form a set, and need no UID.
 */
final class JobCount {
    /** The maximum number of UIDs in a status. */
    private static final int MAX_UNCOUNTED = 500;

    private final JobSpec spec;
    private final List<String> uncountedSuccesses = new ArrayList<>();
    private final List<String> uncountedFailures = new ArrayList<>();
    private final List<Attempt> released = new ArrayList<>();
    private final BitSet completedIndexes;
    private final BitSet failedIndexes;
    private final Map<Integer, Attempt> latest = new HashMap<>();
    private int succeeded;
    private int failed;
    /** Finished pods that a later pass records. */
    private int laterSuccesses;

    private int laterFailures;

    /**
     * Counts the attempts.
     *
     * @param isOver whether the Job will create no more pods
     */
    JobCount(JobSpec spec, JobStatus before, List<Attempt> attempts, boolean isOver) {
        this.spec = spec;
        this.completedIndexes = Indexes.parse(before.getCompletedIndexes(), Counts.of(spec.getCompletions()));
        this.failedIndexes = Indexes.parse(before.getFailedIndexes(), Counts.of(spec.getCompletions()));
        List<Attempt> tracked = attempts.stream().filter(Attempt::isTracked).toList();
        Set<String> held =
                tracked.stream().map(attempt -> attempt.replica().uid()).collect(Collectors.toSet());
        UncountedTerminatedPods uncounted =
                Objects.requireNonNullElseGet(before.getUncountedTerminatedPods(), UncountedTerminatedPods::new);
        uncounted.getSucceeded().stream().filter(held::contains).forEach(uncountedSuccesses::add);
        uncounted.getFailed().stream().filter(held::contains).forEach(uncountedFailures::add);
        this.succeeded =
                Counts.of(before.getSucceeded()) + uncounted.getSucceeded().size() - uncountedSuccesses.size();
        this.failed = Counts.of(before.getFailed()) + uncounted.getFailed().size() - uncountedFailures.size();
        tracked.forEach(attempt ->
                latest.merge(attempt.index(), attempt, (one, other) -> other.number() > one.number() ? other : one));
        tracked.stream().filter(attempt -> attempt.index() >= 0).forEach(this::mark);
        tracked.forEach(attempt -> account(attempt, isOver));
        if (Attempt.isIndexed(spec)) {
            succeeded = completedIndexes.cardinality();
        }
    }

    private void mark(Attempt attempt) {
        Integer limit = spec.getBackoffLimitPerIndex();
        if (isDone(attempt.index())) {
            return;
        }
        if (attempt.outcome() == Attempt.Outcome.SUCCEEDED
                && !uncountedFailures.contains(attempt.replica().uid())) {
            completedIndexes.set(attempt.index());
        } else if (limit != null
                && (attempt.failures() > limit || attempt.verdict().action().equals(FailurePolicy.FAIL_INDEX))) {
            failedIndexes.set(attempt.index());
        }
    }

    private void account(Attempt attempt, boolean isOver) {
        String uid = attempt.replica().uid();
        boolean full = uncountedSuccesses.size() + uncountedFailures.size() >= MAX_UNCOUNTED;
        if (uncountedSuccesses.contains(uid) || uncountedFailures.contains(uid)) {
            released.add(attempt);
        } else if (attempt.outcome() == Attempt.Outcome.SUCCEEDED) {
            if (Attempt.isIndexed(spec)) {
                released.add(attempt);
            } else if (full) {
                laterSuccesses++;
            } else {
                uncountedSuccesses.add(uid);
                released.add(attempt);
            }
        } else if (attempt.outcome() == Attempt.Outcome.FAILED) {
            if (full || (!isOver && remembersForItsIndex(attempt))) {
                laterFailures += attempt.isIgnored() ? 0 : 1;
            } else {
                if (!attempt.isIgnored()) {
                    uncountedFailures.add(uid);
                }
                released.add(attempt);
            }
        }
    }

    /** An index's failure count exists only on its pods, so the last pod stays until the next exists. */
    private boolean remembersForItsIndex(Attempt attempt) {
        return spec.getBackoffLimitPerIndex() != null
                && attempt.index() >= 0
                && !isDone(attempt.index())
                && attempt.equals(latest.get(attempt.index()));
    }

    int succeeded() {
        return succeeded + uncountedSuccesses.size() + laterSuccesses;
    }

    int failed() {
        return failed + uncountedFailures.size() + laterFailures;
    }

    int failedIndexes() {
        return failedIndexes.cardinality();
    }

    int succeededOf(BitSet indexes) {
        return (int) indexes.stream().filter(completedIndexes::get).count();
    }

    boolean isDone(int index) {
        return completedIndexes.get(index) || failedIndexes.get(index);
    }

    /** Returns the index's last attempt that still has its finalizer. */
    Optional<Attempt> latest(int index) {
        return Optional.ofNullable(latest.get(index));
    }

    /** Returns the pods whose finalizer can be removed once the status is written. */
    List<Attempt> released() {
        return released;
    }

    void writeTo(JobStatus status) {
        status.setSucceeded(Counts.unlessZero(succeeded));
        status.setFailed(Counts.unlessZero(failed));
        status.setUncountedTerminatedPods(new UncountedTerminatedPods(uncountedFailures, uncountedSuccesses));
        status.setCompletedIndexes(completedIndexes.isEmpty() ? null : Indexes.text(completedIndexes));
        status.setFailedIndexes(spec.getBackoffLimitPerIndex() == null ? null : Indexes.text(failedIndexes));
    }
}
