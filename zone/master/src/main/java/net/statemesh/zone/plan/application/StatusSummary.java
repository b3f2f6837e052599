// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.CurrentRelease;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.application.ReplicaStatus;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.validation.Violation;
import net.statemesh.zone.plan.Conditions;
import org.jspecify.annotations.Nullable;

/** Computes an application's status. */
final class StatusSummary {
    private final Observation seen;
    private final ApplicationSpec spec;
    private final ApplicationStatus before;
    private final List<Replica> replicas;
    private final @Nullable CurrentRelease release;
    private final String revision;
    private final int withheldByQuota;
    private final @Nullable Trouble heldBy;
    private final @Nullable Canary canary;
    private final int wanted;
    private final int ready;
    private final int readyUpdated;
    private final long updated;
    private final long outdated;

    /**
     * The replica counts exclude the pods that the plan creates, drains or deletes.
     *
     * @param replicas all replicas before the plan's actions
     * @param leaving the UIDs that the plan drains or deletes
     * @param heldBy what blocks the creation of this revision's replicas
     */
    StatusSummary(
            Observation seen,
            List<Replica> replicas,
            Set<String> leaving,
            @Nullable CurrentRelease release,
            String revision,
            int withheldByQuota,
            @Nullable Trouble heldBy,
            @Nullable Canary canary) {
        this.canary = canary;
        this.heldBy = heldBy;
        this.seen = seen;
        this.spec = seen.application().getSpec();
        this.before = seen.application().state();
        this.replicas = replicas;
        this.release = release;
        this.revision = revision;
        this.withheldByQuota = withheldByQuota;
        this.wanted = seen.application().wantedReplicas();
        List<Replica> live = replicas.stream()
                .filter(replica -> replica.live() && !leaving.contains(replica.uid()))
                .toList();
        this.ready = (int) live.stream().filter(Replica::ready).count();
        this.readyUpdated = (int)
                live.stream().filter(Replica::ready).filter(this::isUpdated).count();
        this.updated = live.stream().filter(this::isUpdated).count();
        this.outdated = live.size() - updated;
    }

    ApplicationStatus status() {
        Optional<Trouble> trouble = Optional.ofNullable(heldBy).or(this::trouble);
        Phase phase = phase(trouble);
        Hosts hosts = Hosts.of(seen, seen.violations().isEmpty());
        return new ApplicationStatus(
                phase,
                seen.id(),
                Objects.requireNonNullElse(seen.application().getMetadata().getGeneration(), 0L),
                revision,
                release,
                (int) (updated + outdated),
                ready,
                (int) updated,
                Labels.APPLICATION_ID + "=" + seen.id(),
                hosts.names(),
                hosts.urls(),
                replicaStatuses(),
                conditions(phase, trouble),
                spec.autoscaling() == null ? null : before.autoscaled(),
                before.udpPorts(),
                canary == null ? null : canary.percent(),
                before.admittedReplicas(),
                before.tcpPorts());
    }

    private boolean isUpdated(Replica replica) {
        return replica.revision().equals(revision);
    }

    private Phase phase(Optional<Trouble> trouble) {
        if (wanted == 0) {
            return replicas.isEmpty() ? Phase.STOPPED : Phase.STOPPING;
        }
        if (!seen.violations().isEmpty()) {
            return ready > 0 ? Phase.DEGRADED : Phase.FAILED;
        }
        if (complete()) {
            return Phase.SERVING;
        }
        if (trouble.filter(Trouble::lasting).isPresent()) {
            return ready > 0 ? Phase.DEGRADED : waitsForCapacity(trouble.get()) ? Phase.PENDING : Phase.FAILED;
        }
        return servedBefore() ? Phase.DEGRADED : Phase.DEPLOYING;
    }

    private boolean complete() {
        return canary == null
                ? readyUpdated >= wanted && outdated == 0
                : readyUpdated >= canary.replicas() && ready - readyUpdated >= wanted && outdated == wanted;
    }

    private static boolean waitsForCapacity(Trouble trouble) {
        return switch (trouble.reason()) {
            case Reason.UNSCHEDULABLE,
                    Reason.GANG_TIMED_OUT,
                    Reason.QUOTA_EXCEEDED,
                    Reason.BEYOND_SPEND_LIMIT,
                    Reason.PROJECT_SUSPENDED,
                    Reason.OUT_OF_FUNDS,
                    Reason.SPEND_LIMIT_REACHED -> true;
            default -> false;
        };
    }

    /**
     * Returns whether this spec was fully served before, so that missing replicas mean Degraded rather than Deploying.
     */
    private boolean servedBefore() {
        if (spec.autoscaling() != null && before.phase() == Phase.SERVING && before.replicas() < wanted) {
            return false; // The autoscaler is scaling up.
        }

        return (before.phase() == Phase.SERVING || before.phase() == Phase.DEGRADED || isRecovering())
                && Objects.equals(
                        before.observedGeneration(),
                        seen.application().getMetadata().getGeneration())
                && revision.equals(before.revision());
    }

    /** A replica that crashes alternates between failing and starting. */
    private boolean isRecovering() {
        return before.phase() == Phase.FAILED
                && new ReleaseHistory(seen.releases())
                        .current(seen.application())
                        .filter(ReleaseHistory::served)
                        .isPresent();
    }

    /**
     * Chooses the problem to report, and prefers lasting ones. It ignores old revisions, whose problems the new one may
     * fix.
     */
    private Optional<Trouble> trouble() {
        List<Replica> troubled = replicas.stream()
                .filter(Replica::live)
                .filter(this::isUpdated)
                .filter(replica -> replica.trouble() != null)
                .toList();
        Optional<Trouble> worst = troubled.stream()
                .min(Comparator.comparing(replica -> !isLasting(replica)))
                .map(Replica::trouble);
        return worst.filter(Trouble::lasting)
                .or(this::creationTrouble)
                .or(() -> worst)
                .map(trouble -> {
                    long same = troubled.stream()
                            .map(Replica::trouble)
                            .filter(other -> other != null && other.reason().equals(trouble.reason()))
                            .count();
                    return same < 2 ? trouble : trouble.withMessage(same + " replicas: " + trouble.message());
                });
    }

    private static boolean isLasting(Replica replica) {
        Trouble trouble = replica.trouble();
        return trouble != null && trouble.lasting();
    }

    private Optional<Trouble> creationTrouble() {
        Optional<Pause> paused = Pause.inRefusal(seen.refusal());
        if (paused.isPresent()) {
            return paused.map(pause -> new Trouble(pause.reason(), pause.message(), true));
        }
        if (!seen.refusal().isEmpty()) {
            return Optional.of(new Trouble(
                    seen.isRefusedByQuota() ? Reason.QUOTA_EXCEEDED : Reason.REPLICA_NOT_CREATED,
                    "the API server refuses a replica: " + seen.refusal(),
                    true));
        }
        return withheldByQuota == 0
                ? beyondSpendLimit()
                : Optional.of(new Trouble(
                        Reason.QUOTA_EXCEEDED,
                        withheldByQuota + " more replicas do not fit the quota of project '"
                                + seen.application().getMetadata().getNamespace() + "'; remaining: "
                                + seen.allowance().describe(),
                        true));
    }

    private Optional<Trouble> beyondSpendLimit() {
        int admitted = seen.application().admittedReplicas();
        return admitted == wanted
                ? Optional.empty()
                : Optional.of(new Trouble(
                        Reason.BEYOND_SPEND_LIMIT,
                        "the spend limit of project '"
                                + seen.application().getMetadata().getNamespace() + "' does not cover a change from "
                                + admitted + " to " + wanted + " replicas; request less, or raise the limit with"
                                + " 'statemesh bill limit AMOUNT'",
                        true));
    }

    private List<Condition> conditions(Phase phase, Optional<Trouble> trouble) {
        Conditions conditions = new Conditions(before.conditions(), seen.actor(), seen.now());
        accepted(conditions);
        String progress = canary == null
                ? readyUpdated + " of " + wanted + " replicas are ready"
                : readyUpdated + " of " + canary.replicas() + " replicas of the canary are ready, for "
                        + canary.percent() + " % of the requests; release "
                        + canary.stable().getSpec().number() + " serves the rest";
        String whole = canary == null ? Reason.ALL_REPLICAS_READY : Reason.CANARY;
        switch (phase) {
            case SERVING -> {
                // A replica that is about to move may wait for quota while all replicas serve.
                Optional<Trouble> noQuota = trouble.filter(found -> Reason.QUOTA_EXCEEDED.equals(found.reason()));
                conditions
                        .set(ConditionTypes.SERVING, true, whole, progress)
                        .set(
                                ConditionTypes.PROGRESSING,
                                false,
                                noQuota.map(Trouble::reason).orElse(whole),
                                noQuota.map(Trouble::message).orElse(progress));
            }
            case STOPPED, STOPPING -> {
                String reason = spec.stopped()
                        ? Reason.STOPPED_BY_USER
                        : spec.autoscaling() == null ? Reason.SCALED_DOWN : Reason.ASLEEP;
                conditions
                        .set(ConditionTypes.SERVING, false, reason, "no replica is wanted")
                        .set(ConditionTypes.PROGRESSING, phase == Phase.STOPPING, reason, null);
            }
            case PENDING, DEPLOYING, DEGRADED, FAILED -> {
                String reason = reason(trouble);
                String message =
                        progress + trouble.map(found -> "; " + found.message()).orElse("");
                boolean blocked = trouble.filter(Trouble::lasting).isPresent()
                        || !seen.violations().isEmpty();
                conditions
                        .set(ConditionTypes.SERVING, false, reason, message)
                        .set(ConditionTypes.PROGRESSING, !blocked, reason, message);
            }
        }
        if (release != null && release.failure() != null && release.failure().rolledBackTo() != null) {
            rolledBack(conditions, release.failure());
        }
        return conditions.list();
    }

    private static void rolledBack(Conditions conditions, ReleaseFailure failure) {
        conditions.set(
                ConditionTypes.ROLLED_BACK,
                true,
                failure.reason(),
                "release " + failure.release() + " was rolled back to release " + failure.rolledBackTo() + ": "
                        + failure.message());
    }

    private String reason(Optional<Trouble> trouble) {
        if (!seen.violations().isEmpty()) {
            return seen.violations().getFirst().reason();
        }
        return trouble.map(Trouble::reason).orElse(Reason.WAITING_FOR_READINESS);
    }

    private void accepted(Conditions conditions) {
        if (seen.violations().isEmpty()) {
            conditions.set(ConditionTypes.ACCEPTED, true, Reason.READY, null);
            return;
        }
        conditions.set(
                ConditionTypes.ACCEPTED,
                false,
                seen.violations().getFirst().reason(),
                seen.violations().stream().map(Violation::sentence).collect(Collectors.joining("; ")));
    }

    /** Returns a bounded list with the unready replicas first. */
    private List<ReplicaStatus> replicaStatuses() {
        Map<String, ReplicaStatus> previous = before.replicaStatuses().stream()
                .collect(Collectors.toMap(ReplicaStatus::name, Function.identity(), (first, second) -> first));
        return replicas.stream()
                .sorted(Comparator.<Replica, Boolean>comparing(replica -> replica.state() == ReplicaState.READY)
                        .thenComparing(Replica::name))
                .limit(ApplicationStatus.MAX_REPLICA_STATUSES)
                .map(replica -> replicaStatus(replica, previous.get(replica.name())))
                .toList();
    }

    private ReplicaStatus replicaStatus(Replica replica, @Nullable ReplicaStatus previous) {
        String since = previous != null && previous.state() == replica.state() && previous.since() != null
                ? previous.since()
                : Conditions.timestamp(seen.now());
        Trouble trouble = replica.trouble();
        return new ReplicaStatus(
                replica.name(),
                replica.node(),
                replica.state(),
                replica.restarts(),
                trouble == null ? null : trouble.reason(),
                trouble == null ? null : trouble.message(),
                replica.revision(),
                since);
    }
}
