// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.application.UpdateStrategy;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.plan.vm.VmPods;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next step of an application's rollout. It is pure: the same observation always gives the same plan, and
 * each call uses its own instance, so any thread may call it.
 *
 * <p>Releases are planned first ({@link ReleasePlan}), and a rollback suppresses all pod actions. While a release
 * command blocks a new release, the pods are planned for the serving release instead, if there is one.
 *
 * <p>Failed, lost and fully drained replicas are then deleted. An invalid spec changes nothing else, unless it stops
 * the application. Otherwise {@link Rollout} chooses the replicas to create and remove, separately for the stable and
 * the canary revision. Ready replicas behind an entrypoint drain for {@code drainSeconds} before deletion, and creation
 * is limited by the project's quota ({@link QuotaShortage}) and by {@link SpendAdmission}. An application with volumes
 * replaces its replica without draining, and without overlap except in a virtual machine's live migration.
 *
 * <p>The plan ends with the status, the due runs, and the time at which to plan again.
 */
public final class ApplicationPlanner {
    /** Limits the pods created per pass and revision, so that one application cannot delay the others. */
    static final int MAX_CREATES = 50;

    private static final String NO_QUOTA = ", and the project's quota has no capacity for its replacement beside it";

    private final Observation seen;
    private final Roster roster;
    private final List<Action> actions = new ArrayList<>();
    private final Set<String> ended = new HashSet<>();
    // The UIDs that this plan drains or deletes.
    private final Set<String> leaving = new HashSet<>();
    private int withheldByQuota;
    private @Nullable Duration quotaDelay;
    private @Nullable LiveMigration migration;

    private ApplicationPlanner(Observation seen) {
        this.seen = seen;
        this.roster = new Roster(
                seen.pods(),
                seen.nodes(),
                seen.drainedBy(),
                seen.now(),
                Duration.ofSeconds(seen.application().getSpec().progressDeadlineSeconds()));
    }

    public static Plan plan(Observation seen) {
        return new ApplicationPlanner(seen).plan();
    }

    private Plan plan() {
        ApplicationSpec spec = seen.application().getSpec();
        String revision = Revision.of(spec);
        List<Replica> replicas = roster.replicas();
        ReleaseCommand command = ReleaseCommand.of(seen, replicas, revision);
        Optional<Release> serving = new ReleaseHistory(seen.releases()).serving(seen.application(), command.holds());
        Canary canary = Canary.of(seen, serving, revision).orElse(null);
        ReleasePlan releases = ReleasePlan.of(seen, replicas, revision, command, canary != null);
        ApplicationPlanner keeper = command.holds()
                ? serving.map(seen::at).map(ApplicationPlanner::new).orElse(null)
                : this;
        if (keeper != null && !releases.rollsBack()) {
            // While a release command runs, the serving release keeps its replicas, even if a node dies.
            ApplicationSpec kept = keeper.seen.application().getSpec();
            keeper.replicas(
                    kept, keeper == this ? revision : Revision.of(kept), replicas, keeper == this ? canary : null);
        }
        ApplicationPlanner done = Objects.requireNonNullElse(keeper, this);
        Timetable timetable = serving.filter(_ -> !spec.stopped())
                .map(release -> Timetable.of(seen, release))
                .orElse(Timetable.NONE);
        StatusSummary summary = new StatusSummary(
                seen,
                replicas,
                done.leaving,
                releases.current(),
                revision,
                withheldByQuota,
                command.obstacle(),
                canary);
        return new Plan(
                List.copyOf(done.actions),
                releases.actions(),
                releases.rollsBack(),
                summary.status(),
                recheckAfter(replicas, releases, timetable),
                Stream.concat(Stream.ofNullable(command.start()), timetable.due().stream())
                        .toList());
    }

    private void replicas(ApplicationSpec spec, String revision, List<Replica> replicas, @Nullable Canary canary) {
        replicas.forEach(replica -> roster.unfit(replica).ifPresent(reason -> end(replica, reason)));
        replicas.stream().filter(this::isDrained).forEach(replica -> end(replica, Reason.DRAINED));
        if (!seen.violations().isEmpty() && !spec.stopped()) {
            return;
        }
        List<Replica> live = replicas.stream().filter(this::countsAsLive).toList();
        int wanted = seen.application().admittedReplicas();
        if (!spec.volumes().isEmpty()) {
            recreate(spec, revision, replicas, live, wanted);
            return;
        }
        ReplicaNumbers numbers = new ReplicaNumbers(seen.pods());
        if (canary == null) {
            roll(seen.application(), revision, wanted, replicas, numbers);
            return;
        }
        Predicate<Replica> isStable = replica -> replica.revision().equals(canary.stableRevision());
        roll(
                seen.at(canary.stable()).application(),
                canary.stableRevision(),
                wanted,
                replicas.stream().filter(isStable).toList(),
                numbers);
        roll(
                seen.application(),
                revision,
                canary.replicas(),
                replicas.stream().filter(isStable.negate()).toList(),
                numbers);
    }

    /** Plans one rollout step towards {@code wanted} replicas of a revision. */
    private void roll(
            Application application, String revision, int wanted, List<Replica> replicas, ReplicaNumbers numbers) {
        ApplicationSpec spec = seen.application().getSpec();
        List<Replica> live = replicas.stream().filter(this::countsAsLive).toList();
        Rollout rollout = Rollout.next(
                wanted,
                spec.updateStrategy(),
                revision,
                live,
                replica -> roster.isLeaving(replica) || roster.moveLeft(replica).isPresent());
        rollout.removals().forEach(removal -> remove(removal, spec));
        int withheld = create(application, rollout.create(), revision, numbers);
        endReplaced(replicas, wanted, revision);
        // The API server counts a deleted pod a little longer, so its refusal must not stop a second replica.
        boolean isRefused = seen.isRefusedByQuota()
                && (live.size() >= wanted || replicas.stream().anyMatch(roster::isUnreachable));
        int missing = isRefused ? rollout.create() : withheld;
        if (missing > 0 && leaving.isEmpty()) {
            QuotaShortage shortage = new QuotaShortage(seen, roster, replicas, missing);
            shortage.unreachable().forEach(this::endUnreachable);
            if (missing == rollout.create()) {
                shortage.nextToLeave().ifPresent(replica -> stopBeforeReplacement(replica, shortage, spec));
            }
        }
    }

    private void endUnreachable(Replica replica) {
        String reason = roster.life(replica) == NodeLife.DEAD ? Reason.NODE_DEAD : Reason.NODE_LOST;
        end(replica, true, reason, roster.why(replica, reason) + NO_QUOTA);
    }

    private void stopBeforeReplacement(Replica replica, QuotaShortage shortage, ApplicationSpec spec) {
        String why = roster.why(replica, Reason.NODE_DRAINED) + NO_QUOTA;
        if (shortage.replicas().size() > 1) {
            drainOrEnd(replica, spec, Reason.NODE_DRAINED, why);
            return;
        }
        quotaDelay = shortage.delayLeft().orElse(null);
        if (quotaDelay == null) {
            // No other replica takes the requests, so a drain period would only extend the downtime.
            end(replica, Reason.NODE_DRAINED, why);
        }
    }

    /**
     * Deletes the old replica before creating the new one, because only one can hold a volume. A replica on a dead node
     * is deleted immediately, and has lost the volume if the node returns.
     */
    private void recreate(
            ApplicationSpec spec, String revision, List<Replica> replicas, List<Replica> live, int wanted) {
        replicas.stream()
                .filter(replica -> roster.life(replica) == NodeLife.DEAD)
                .forEach(replica -> end(replica, Reason.NODE_DEAD));
        if (VmPods.isMachine(seen.application()) && wanted > 0 && migrate(revision, live)) {
            return;
        }
        Rollout rollout = Rollout.next(wanted, UpdateStrategy.SIMULTANEOUS, revision, live, _ -> false);
        rollout.removals()
                .forEach(removal ->
                        end(removal.replica(), spec.stopped() ? Reason.APPLICATION_STOPPED : removal.reason()));
        live.stream().filter(roster::isLeaving).forEach(replica -> end(replica, Reason.NODE_DRAINED));
        if (replicas.stream().noneMatch(replica -> roster.life(replica).reports())) {
            create(seen.application(), rollout.create(), revision, new ReplicaNumbers(seen.pods()));
        }
    }

    /** Returns whether a live migration determines this plan. */
    private boolean migrate(String revision, List<Replica> live) {
        if (!live.stream().allMatch(replica -> replica.revision().equals(revision))) {
            return false;
        }
        LiveMigration planned = new LiveMigration(
                seen,
                roster,
                live,
                source -> blueprint(seen.application(), revision)
                        .migrationTarget(new ReplicaNumbers(seen.pods()).next(), source));
        planned.endings().forEach(each -> end(each.replica(), each.reason(), each.why()));
        planned.target().ifPresent(pod -> actions.add(new Action.Create(pod, Reason.MIGRATION_STARTED)));
        migration = planned;
        return planned.isUnderWay() || !planned.endings().isEmpty();
    }

    private void remove(Rollout.Removal removal, ApplicationSpec spec) {
        Replica replica = removal.replica();
        boolean isRebalanced = removal.reason().equals(Reason.NODE_DRAINED) && !roster.isLeaving(replica);
        String cause = isRebalanced ? Reason.REBALANCED : removal.reason();
        String reason = spec.stopped() ? Reason.APPLICATION_STOPPED : cause;
        drainOrEnd(replica, spec, reason, why(replica, reason));
    }

    /** Drains the replica first if it may have requests in flight. */
    private void drainOrEnd(Replica replica, ApplicationSpec spec, String reason, String why) {
        if (replica.ready() && spec.drainSeconds() > 0 && !spec.entrypoints().isEmpty()) {
            leaving.add(replica.uid());
            actions.add(new Action.Drain(
                    replica.name(),
                    replica.uid(),
                    reason,
                    "replica " + replica.name() + where(replica) + " gets no new requests and stops in "
                            + spec.drainSeconds() + " s: " + why));
        } else {
            end(replica, reason, why);
        }
    }

    private boolean isDrained(Replica replica) {
        return drainLeft(replica).filter(Duration::isPositive).isEmpty() && replica.drainingSince() != null;
    }

    private Optional<Duration> drainLeft(Replica replica) {
        ApplicationSpec spec = seen.application().getSpec();
        return replica.drainingSince() == null
                ? Optional.empty()
                : Optional.of(
                        Duration.between(seen.now(), replica.drainingSince().plusSeconds(spec.drainSeconds())));
    }

    /** Keeps a dead node's current replicas until their replacements serve, because the node may return. */
    private void endReplaced(List<Replica> replicas, int wanted, String revision) {
        long serving = replicas.stream()
                .filter(replica -> replica.ready() && replica.revision().equals(revision))
                .count();
        replicas.stream()
                .filter(replica -> roster.life(replica) == NodeLife.DEAD && replica.state() != ReplicaState.STOPPING)
                .filter(replica -> serving >= wanted || !replica.revision().equals(revision))
                .forEach(replica -> end(replica, Reason.NODE_DEAD));
    }

    private boolean countsAsLive(Replica replica) {
        return roster.holdsItsPlace(replica) && !ended.contains(replica.uid());
    }

    private void end(Replica replica, String reason) {
        end(replica, reason, why(replica, reason));
    }

    private void end(Replica replica, String reason, String why) {
        end(replica, roster.nobodyIsLeft(replica), reason, why);
    }

    private void end(Replica replica, boolean isForced, String reason, String why) {
        if (ended.add(replica.uid())) {
            leaving.add(replica.uid());
            actions.add(new Action.End(
                    replica.name(),
                    replica.uid(),
                    isForced,
                    reason,
                    "deleted replica " + replica.name() + where(replica) + ": " + why));
        }
    }

    private static String where(Replica replica) {
        return replica.node() == null ? "" : " on " + replica.node();
    }

    private String why(Replica replica, String reason) {
        String why = roster.why(replica, reason);
        if (!reason.equals(Reason.NODE_DEAD)) {
            return why;
        }
        return why
                + (seen.application().getSpec().volumes().isEmpty()
                        ? ", and its replacements are serving"
                        : ", and its volumes move to a new replica");
    }

    /** Returns how many of the wanted replicas do not fit the quota. */
    private int create(Application application, int wanted, String revision, ReplicaNumbers numbers) {
        if (wanted == 0) {
            return 0;
        }
        PodBlueprint blueprint = blueprint(application, revision);
        ReplicaImages images = new ReplicaImages(seen, application.getSpec(), revision);
        Pod first = blueprint.pod(numbers.next());
        int allowed = Math.min(wanted, seen.allowance().fits(first));
        withheldByQuota += wanted - allowed;
        for (int i = 0; i < Math.min(allowed, MAX_CREATES); i++) {
            Pod pod = i == 0 ? first : blueprint.pod(numbers.next());
            actions.add(new Action.Create(images.applyTo(pod), Reason.REPLICA_CREATED));
        }
        return wanted - allowed;
    }

    private PodBlueprint blueprint(Application application, String revision) {
        String host = Hostnames.generated(seen.application().getMetadata().getName(), seen.id(), seen.zone());
        return new PodBlueprint(application, seen.id(), revision, host);
    }

    /** Returns the time until the plan could change without an event, for example when a drain or deadline expires. */
    private @Nullable Duration recheckAfter(List<Replica> replicas, ReleasePlan releases, Timetable timetable) {
        boolean starting = replicas.stream().anyMatch(ApplicationPlanner::canMissItsDeadline);
        return Stream.of(
                        replicas.stream().map(roster::pauseLeft).flatMap(Optional::stream),
                        replicas.stream().map(roster::moveLeft).flatMap(Optional::stream),
                        replicas.stream().map(this::drainLeft).flatMap(Optional::stream),
                        Stream.ofNullable(quotaDelay),
                        Stream.ofNullable(releases.recheckAfter()),
                        Stream.ofNullable(timetable.recheckAfter()),
                        Stream.ofNullable(migration).flatMap(planned -> planned.recheckAfter().stream()),
                        starting ? Stream.of(Readiness.PATIENCE) : Stream.<Duration>empty())
                .flatMap(Function.identity())
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private static boolean canMissItsDeadline(Replica replica) {
        Trouble trouble = replica.trouble();
        boolean isUnready = replica.state() == ReplicaState.NOT_READY;
        return trouble == null ? isUnready : !trouble.lasting() && (isUnready || trouble.isInterruptedPull());
    }
}
