// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.CurrentRelease;
import net.statemesh.api.application.LostGuards;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReleaseState;
import net.statemesh.api.application.ReleaseStatus;
import net.statemesh.zone.plan.Conditions;
import org.jspecify.annotations.Nullable;

/**
 * Plans an application's releases. An accepted spec is stored as a release, unless it changes only the scale, the
 * stopped state or the canary's share. A release that fails before it has served is rolled back to the last that served
 * with another revision, unless {@code automaticRollback} is off. If that keeps a guard, a schedule or a volume
 * that the earlier release lacked, the result is a new release.
 *
 * @param current the release for the application's status, or null before the first accepted spec
 * @param rollsBack whether the spec is about to be replaced, so that nothing else should be done
 * @param recheckAfter when to plan again without a change, or null for never
 */
record ReleasePlan(
        List<ReleaseAction> actions,
        @Nullable CurrentRelease current,
        boolean rollsBack,
        @Nullable Duration recheckAfter) {

    /**
     * Computes the plan.
     *
     * @param isCanary whether the release stays beside the serving one
     */
    static ReleasePlan of(
            Observation seen, List<Replica> replicas, String revision, ReleaseCommand command, boolean isCanary) {
        ApplicationStatus before = seen.application().state();
        if (!seen.violations().isEmpty()) {
            return new ReleasePlan(List.of(), before.release(), false, null);
        }
        ReleaseHistory history = new ReleaseHistory(seen.releases());
        Optional<Release> known = history.of(seen.application().getSpec(), before.release());
        List<ReleaseAction> actions = new ArrayList<>();
        Release release =
                known.orElseGet(() -> ReleaseBlueprint.release(seen, history.nextNumber(before.release()), revision));
        if (known.isEmpty()) {
            actions.add(new ReleaseAction.Keep(release));
        }
        return new Evaluation(seen, history, release, replicas, command).plan(actions, isCanary);
    }

    /** Evaluates the release of the current spec, which may not be stored yet. */
    private static final class Evaluation {
        private final Observation seen;
        private final ReleaseHistory history;
        private final Release release;
        private final ReleaseStatus before;
        private final int wanted;
        private final List<Replica> updated;
        private final boolean othersRun;
        private final ReleaseCommand command;

        Evaluation(
                Observation seen,
                ReleaseHistory history,
                Release release,
                List<Replica> replicas,
                ReleaseCommand command) {
            this.seen = seen;
            this.command = command;
            this.history = history;
            this.release = release;
            this.before = ReleaseHistory.status(release);
            this.wanted = seen.application().admittedReplicas();
            this.updated = replicas.stream()
                    .filter(Replica::live)
                    .filter(replica ->
                            replica.revision().equals(release.getSpec().revision()))
                    .toList();
            this.othersRun = replicas.stream().filter(Replica::live).count() > updated.size();
        }

        ReleasePlan plan(List<ReleaseAction> actions, boolean isCanary) {
            if (before.state() == ReleaseState.ROLLED_BACK) {
                return unfinishedRollback(actions);
            }
            ReleaseStatus next = next(isCanary);
            Optional<Release> fallback =
                    next.servedAt() != null || !seen.application().getSpec().automaticRollback()
                            ? Optional.empty()
                            : history.fallback(release).filter(this::keepsGuards);
            if (fallback.isPresent() && command.holds()) {
                // The command has its own timeout.
                return command.hasFailed() && next.failure() != null
                        ? rollBack(actions, next, next.failure().rolledBack(number(fallback.get())), fallback.get())
                        : steady(actions, next, number(fallback.get()), null);
            }
            if (fallback.isPresent() && wanted > 0) {
                RollbackRule rule = new RollbackRule(seen, next, updated, !isCanary || next.readyReplicas() == 0);
                Optional<ReleaseFailure> failed = rule.failure(release);
                if (failed.isPresent()) {
                    return rollBack(actions, next, failed.get().rolledBack(number(fallback.get())), fallback.get());
                }
                return steady(actions, next, number(fallback.get()), rule.recheckAfter());
            }
            return steady(actions, next, null, null);
        }

        /** Only the owner may open a guarded path, so the master does not roll back if it cannot keep a guard. */
        private boolean keepsGuards(Release fallback) {
            return LostGuards.between(
                            release.getSpec().template().entrypoints(),
                            ReleaseHistory.restored(release, fallback).entrypoints())
                    .isEmpty();
        }

        /** Completes a rollback that was recorded before the spec was restored. */
        private ReleasePlan unfinishedRollback(List<ReleaseAction> actions) {
            ReleaseFailure failure = Objects.requireNonNull(before.failure());
            Optional<Release> to = history.numbered(failure.rolledBackTo());
            to.ifPresent(target -> actions.add(new ReleaseAction.RollBack(release, target, failure)));
            return new ReleasePlan(
                    List.copyOf(actions), new CurrentRelease(number(release), null, failure), to.isPresent(), null);
        }

        private ReleasePlan rollBack(
                List<ReleaseAction> actions, ReleaseStatus next, ReleaseFailure failure, Release to) {
            actions.add(new ReleaseAction.Report(
                    release, next.withState(ReleaseState.ROLLED_BACK).withFailure(failure)));
            actions.add(new ReleaseAction.RollBack(release, to, failure));
            return new ReleasePlan(
                    List.copyOf(actions), new CurrentRelease(number(release), null, failure), true, null);
        }

        private ReleasePlan steady(
                List<ReleaseAction> actions,
                ReleaseStatus next,
                @Nullable Long fallback,
                @Nullable Duration recheckAfter) {
            if (!next.equals(release.getStatus())) {
                actions.add(new ReleaseAction.Report(release, next));
            }
            history.all().stream()
                    .filter(other -> !number(other).equals(number(release)))
                    .filter(other -> isOpen(ReleaseHistory.status(other).state()))
                    .forEach(other -> actions.add(new ReleaseAction.Report(
                            other, ReleaseHistory.status(other).withState(ReleaseState.SUPERSEDED))));
            // Until then, an earlier release may have to start replicas as they are.
            if (next.servedAt() != null || (wanted == 0 && !command.holds())) {
                actions.addAll(history.concealments(release));
            }
            history.surplus(release).forEach(old -> actions.add(new ReleaseAction.Forget(old)));
            Optional<Release> newer = history.newest().filter(newest -> number(newest) > number(release));
            ReleaseFailure failure = newer.isPresent()
                    ? ReleaseHistory.status(newer.get()).failure()
                    : history.causeOf(release).orElse(next.failure());
            return new ReleasePlan(
                    List.copyOf(actions), new CurrentRelease(number(release), fallback, failure), false, recheckAfter);
        }

        private static boolean isOpen(ReleaseState state) {
            return switch (state) {
                case ROLLING_OUT, SERVING -> true;
                case SUPERSEDED, ROLLED_BACK -> false;
            };
        }

        private ReleaseStatus next(boolean isCanary) {
            String now = Conditions.timestamp(seen.now());
            int ready = (int) updated.stream().filter(Replica::ready).count();
            boolean complete = wanted > 0 && ready >= wanted && !othersRun && !isCanary;
            String servedAt =
                    before.servedAt() != null ? before.servedAt() : complete || sharesServedRevision() ? now : null;
            boolean progress = servedAt == null && ready > before.readyReplicas();
            // Promoting a canary restarts the progress deadline.
            boolean isPromoted = !isCanary
                    && seen.application().getStatus() != null
                    && seen.application().getStatus().canaryPercent() != null;
            return new ReleaseStatus(
                    servedAt == null ? ReleaseState.ROLLING_OUT : ReleaseState.SERVING,
                    progress ? (Integer) ready : before.readyReplicas(),
                    progress || isPromoted ? now : progressedAt(),
                    servedAt,
                    servedAt == null ? failure() : null,
                    new ReplicaImages(
                                    seen,
                                    seen.application().getSpec(),
                                    release.getSpec().revision())
                            .pins());
        }

        /** The progress deadline starts when the release command succeeds. */
        private @Nullable String progressedAt() {
            Instant passed = command.passedAt();
            return passed != null
                            && (before.progressedAt() == null || passed.isAfter(Instant.parse(before.progressedAt())))
                    ? passed.toString()
                    : before.progressedAt();
        }

        /** A release that keeps the serving revision, such as a route change, needs no rollout. */
        private boolean sharesServedRevision() {
            CurrentRelease said = seen.application().getStatus() == null
                    ? null
                    : seen.application().getStatus().release();
            return said != null
                    && history.numbered(history.causeOf(release)
                                    .map(ReleaseFailure::rolledBackTo)
                                    .orElse(said.number()))
                            .filter(ReleaseHistory::served)
                            .filter(other -> other.getSpec()
                                    .revision()
                                    .equals(release.getSpec().revision()))
                            .isPresent();
        }

        /** Keeps a failure while its reason is unchanged, so that its time is the first occurrence. */
        private @Nullable ReleaseFailure failure() {
            Optional<Replica> worst = updated.stream()
                    .filter(replica ->
                            replica.trouble() != null && replica.trouble().lasting())
                    .min(Comparator.comparing(replica -> !RollbackRule.endsARollout(replica)));
            Trouble trouble = command.hasFailed()
                    ? command.obstacle()
                    : worst.map(Replica::trouble).orElse(null);
            if (trouble == null) {
                return before.failure();
            }
            boolean same = Stream.ofNullable(before.failure())
                    .anyMatch(failure -> failure.reason().equals(trouble.reason()));
            return same
                    ? before.failure()
                    : new ReleaseFailure(
                            number(release),
                            release.getSpec().generation(),
                            null,
                            trouble.reason(),
                            trouble.message(),
                            worst.map(Replica::name).orElse(null),
                            trouble.logLines(),
                            seen.actor(),
                            Conditions.timestamp(seen.now()));
        }

        private static Long number(Release release) {
            return release.getSpec().number();
        }
    }
}
