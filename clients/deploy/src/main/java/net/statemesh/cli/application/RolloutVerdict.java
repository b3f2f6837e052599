// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Canaries;
import net.statemesh.api.application.CurrentRelease;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.application.ReplicaStatus;
import org.jspecify.annotations.Nullable;

/** The outcome of one change of an application, as a pure function of its status. */
sealed interface RolloutVerdict {
    /**
     * Reasons that waiting does not resolve. If the master can roll back, only {@link #NOT_CAUSED_BY_RELEASE} apply.
     */
    Set<String> TERMINAL = Set.of(
            Reason.IMAGE_PULL_FAILED,
            Reason.CRASH_LOOPING,
            Reason.UNSCHEDULABLE,
            Reason.QUOTA_EXCEEDED,
            Reason.BEYOND_SPEND_LIMIT,
            Reason.PROJECT_SUSPENDED,
            Reason.OUT_OF_FUNDS,
            Reason.SPEND_LIMIT_REACHED,
            Reason.SECRET_MISSING,
            Reason.HOST_TAKEN,
            Reason.INVALID,
            Reason.OUT_OF_MEMORY,
            Reason.RELEASE_COMMAND_FAILED,
            Reason.CONTAINER_NOT_STARTED);

    /**
     * Reasons that a slowly starting application also shows. The caller's timeout decides when they count as failures.
     */
    Set<String> MAY_BE_STARTING = Set.of(Reason.IMAGE_PULL_INTERRUPTED, Reason.PORT_NOT_LISTENING, Reason.PROBE_FAILED);

    /**
     * The change may still succeed.
     *
     * @param cause what it is waiting for, as far as known
     * @param otherwise the failure to report if the wait times out
     */
    record Underway(String cause, Optional<Failed> otherwise) implements RolloutVerdict {
        Underway(String cause) {
            this(cause, Optional.empty());
        }
    }

    /** The terminal reasons that the release did not cause, so that the master does not roll back promptly. */
    Set<String> NOT_CAUSED_BY_RELEASE = Set.of(
            Reason.UNSCHEDULABLE,
            Reason.QUOTA_EXCEEDED,
            Reason.BEYOND_SPEND_LIMIT,
            Reason.PROJECT_SUSPENDED,
            Reason.OUT_OF_FUNDS,
            Reason.SPEND_LIMIT_REACHED,
            Reason.HOST_TAKEN,
            Reason.INVALID);

    record Reached(List<String> urls) implements RolloutVerdict {}

    /** The admitted replicas serve the change, and the spend limit holds back the others. */
    record HeldBack(int admitted) implements RolloutVerdict {}

    /**
     * The change cannot succeed without the user's action.
     *
     * @param replica the pod that shows the failure, or empty
     */
    record Failed(String reason, String message, String replica) implements RolloutVerdict {}

    /** The release failed, and the master restored an earlier one. */
    record RolledBack(ReleaseFailure failure) implements RolloutVerdict {}

    /**
     * Classifies a status. Replicas of other revisions are ignored.
     *
     * @param generation the generation that the change wrote
     * @param wanted the phase that completes the change
     */
    static RolloutVerdict of(ApplicationStatus status, long generation, Phase wanted) {
        if (status.observedGeneration() < generation) {
            return new Underway("the master has not processed the change yet");
        }
        Optional<ReleaseFailure> rolledBack = Optional.ofNullable(status.release())
                .map(CurrentRelease::failure)
                .filter(failure -> failure.rolledBackTo() != null && failure.generation() >= generation);
        if (rolledBack.isPresent()) {
            return new RolledBack(rolledBack.get());
        }
        if (status.phase() == wanted) {
            return new Reached(status.urls());
        }
        Optional<Condition> refused =
                status.condition(ConditionTypes.ACCEPTED).filter(accepted -> Condition.FALSE.equals(accepted.status()));
        if (refused.isPresent()) {
            return new Failed(refused.get().reason(), text(refused.get().message()), "");
        }
        Set<String> terminalReasons = hasFallback(status) ? NOT_CAUSED_BY_RELEASE : TERMINAL;
        Optional<ReplicaStatus> failing = ofThisRevision(status).stream()
                .filter(replica -> replica.state() != ReplicaState.STOPPING)
                .filter(replica -> (replica.state() == ReplicaState.CRASH_LOOPING && !hasFallback(status))
                        || terminalReasons.contains(text(replica.reason())))
                .findFirst();
        if (failing.isPresent() && wanted == Phase.SERVING) {
            ReplicaStatus replica = failing.get();
            String reason = replica.reason() == null ? Reason.CRASH_LOOPING : replica.reason();
            return new Failed(reason, text(replica.message()), replica.name());
        }
        Optional<Condition> serving = status.condition(ConditionTypes.SERVING).filter(condition -> !condition.holds());
        boolean isTerminal = serving.filter(
                        condition -> terminalReasons.contains(condition.reason()) || isRefusedForGood(condition))
                .isPresent();
        Optional<Failed> starting = ofThisRevision(status).stream()
                .filter(replica -> MAY_BE_STARTING.contains(text(replica.reason())))
                .map(replica -> new Failed(text(replica.reason()), text(replica.message()), replica.name()))
                .findFirst();
        int admitted = Objects.requireNonNullElse(status.admittedReplicas(), 0);
        boolean isHeldBack = serving.filter(condition -> condition.reason().equals(Reason.BEYOND_SPEND_LIMIT))
                .isPresent();
        if (wanted == Phase.SERVING && isHeldBack && admitted > 0) {
            return isRolledOut(status, admitted) ? new HeldBack(admitted) : new Underway(causeOf(status), starting);
        }
        boolean failed = status.phase() == Phase.FAILED && !hasFallback(status) && starting.isEmpty();
        if (wanted == Phase.SERVING && (isTerminal || failed)) {
            return new Failed(
                    serving.map(Condition::reason).orElse("Failed"),
                    serving.map(condition -> text(condition.message())).orElse("no replica serves"),
                    "");
        }
        return new Underway(causeOf(status), starting);
    }

    /** A canary runs in addition to the admitted replicas, which keep the stable revision. */
    private static boolean isRolledOut(ApplicationStatus status, int admitted) {
        Integer percent = status.canaryPercent();
        int updated = percent == null ? admitted : Canaries.replicas(admitted, percent);
        int outdated = percent == null ? 0 : admitted;
        return status.replicas() - status.updatedReplicas() == outdated && status.readyReplicas() >= updated + outdated;
    }

    /** The API server also refuses pods while it or a webhook is unavailable, which waiting can resolve. */
    private static boolean isRefusedForGood(Condition serving) {
        return serving.reason().equals(Reason.REPLICA_NOT_CREATED)
                && text(serving.message())
                        .matches("(?s).*(denied (the )?request|violates PodSecurity| is invalid: ).*");
    }

    /** Whether there is a release to roll back to. If so, the master decides when the new release has failed. */
    private static boolean hasFallback(ApplicationStatus status) {
        return status.release() != null && status.release().fallback() != null;
    }

    private static List<ReplicaStatus> ofThisRevision(ApplicationStatus status) {
        return status.replicaStatuses().stream()
                .filter(replica ->
                        replica.revision() == null || replica.revision().equals(status.revision()))
                .sorted(Comparator.comparing(ReplicaStatus::name))
                .toList();
    }

    private static String causeOf(ApplicationStatus status) {
        for (ReplicaStatus replica : ofThisRevision(status)) {
            if (replica.state() != ReplicaState.READY && replica.reason() != null) {
                return replica.name() + " is " + Words.of(replica.state()) + ": " + replica.reason()
                        + (replica.message() == null ? "" : ", " + replica.message());
            }
        }
        return status.condition(ConditionTypes.SERVING)
                .filter(condition -> !condition.holds())
                .map(condition -> condition.reason() + (condition.message() == null ? "" : ": " + condition.message()))
                .orElse(status.readyReplicas() + " replicas are ready");
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }
}
