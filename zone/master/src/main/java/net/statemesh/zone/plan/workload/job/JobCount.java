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
 * Counts each pod that has ended exactly once, whenever a master dies and whoever deletes pods. That takes three writes: the pod's uid goes into
 * {@code status.uncountedTerminatedPods}; the pod loses its finalizer; the uid gives way to a higher count. An index is a mark in a set, and needs no uid.
 */
final class JobCount {
    /** Uids that a status holds at a time. */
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
    /** Have ended, and are taken down later. */
    private int laterSuccesses;

    private int laterFailures;

    /** @param isOver whether no pod will be made any more */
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
        tracked.forEach(attempt -> takeDown(attempt, isOver));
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

    private void takeDown(Attempt attempt, boolean isOver) {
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

    /** How often an index has failed is written on its pods alone, so the last one stays until the next is there. */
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

    /** How many of these indexes have succeeded. */
    int succeededOf(BitSet indexes) {
        return (int) indexes.stream().filter(completedIndexes::get).count();
    }

    boolean isDone(int index) {
        return completedIndexes.get(index) || failedIndexes.get(index);
    }

    /** The last attempt at an index that still has its finalizer. */
    Optional<Attempt> latest(int index) {
        return Optional.ofNullable(latest.get(index));
    }

    /** Those that may lose their finalizer once the status is written. */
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
