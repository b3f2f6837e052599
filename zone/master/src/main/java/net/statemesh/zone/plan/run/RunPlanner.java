// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunPhase;
import net.statemesh.api.run.RunStatus;
import net.statemesh.zone.plan.Conditions;
import net.statemesh.zone.plan.application.Diagnosis;
import net.statemesh.zone.plan.application.LastWords;
import net.statemesh.zone.plan.run.RunPlan.Step;
import org.jspecify.annotations.Nullable;

/**
 * Plans a run's next step. Once its status names a pod, a run never gets a second one, because the first may have done
 * part of the work.
 */
public final class RunPlanner {
    /** How long a registry, Secret or release may be unavailable. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** How long to wait for a dead node, which may return with the command still running. */
    static final Duration NODE_PATIENCE = Duration.ofMinutes(1);

    private static final Set<String> FATAL_REASONS =
            Set.of(Reason.INVALID, Reason.IMAGE_PULL_FAILED, Reason.SECRET_MISSING, Reason.CONTAINER_NOT_STARTED);

    private final Run run;
    private final RunStatus before;
    private final @Nullable Pod pod;
    private final Instant now;

    private RunPlanner(Run run, @Nullable Pod pod, Instant now) {
        this.run = run;
        this.before = run.state();
        this.pod = pod;
        this.now = now;
    }

    /**
     * Plans a run that has no pod.
     *
     * @param refusal the API server's message if it has just rejected the pod, or else empty
     */
    public static RunPlan withoutPod(Run run, RunPod wanted, String refusal, Instant now) {
        return new RunPlanner(run, null, now).withoutPod(wanted, refusal);
    }

    public static RunPlan withPod(Run run, Pod pod, NodeLife node, Instant now) {
        RunPlanner planner = new RunPlanner(run, pod, now);
        RunStatus status = planner.before.phase().isOver() ? planner.before : planner.judge(pod, node);
        return new RunPlan(planner.step(pod, node, status), status);
    }

    private RunPlan withoutPod(RunPod wanted, String refusal) {
        if (before.phase().isOver()) {
            return new RunPlan(Step.NOTHING, before);
        }
        if (before.pod() != null) {
            return new RunPlan(
                    Step.NOTHING, failed(Reason.RUN_LOST, "its pod was deleted before the command finished"));
        }
        if (wanted instanceof RunPod.Impossible(String why)) {
            return new RunPlan(Step.NOTHING, pending(Reason.INVALID, why));
        }
        Pause pause = Pause.inRefusal(refusal).orElse(null);
        if (pause != null) {
            return new RunPlan(Step.NOTHING, pending(pause.reason(), pause.message()));
        }
        if (!refusal.isEmpty()) {
            String reason = refusal.contains("exceeded quota") ? Reason.QUOTA_EXCEEDED : Reason.INVALID;
            return new RunPlan(Step.NOTHING, pending(reason, "the API server refuses its pod: " + refusal));
        }
        return run.getSpec().cancelled()
                ? new RunPlan(Step.NOTHING, pending(null, null))
                : new RunPlan(Step.CREATE, before);
    }

    private RunStatus judge(Pod seen, NodeLife node) {
        String where = "node '" + seen.getSpec().getNodeName() + "'";
        String unknown = "; the command may have done part of its work";
        if (StatusConditions.isFinished(seen)) {
            return ended(seen);
        }
        return switch (node) {
            case GONE -> failed(Reason.NODE_GONE, where + " left the zone" + unknown);
            case DEAD, LOST ->
                hasLasted(Reason.NODE_DEAD, NODE_PATIENCE)
                        ? failed(Reason.NODE_DEAD, where + " is dead" + unknown)
                        : status(before.phase(), Reason.NODE_DEAD, where + " is not responding", null);
            case READY, NOT_READY, SILENT ->
                state(seen)
                                .filter(state -> state.getRunning() != null || state.getTerminated() != null)
                                .isPresent()
                        ? status(RunPhase.RUNNING, null, null, null)
                        : Diagnosis.of(seen)
                                .map(trouble -> pending(trouble.reason(), trouble.message()))
                                .orElseGet(() -> pending(null, null));
        };
    }

    private Step step(Pod seen, NodeLife node, RunStatus status) {
        if (StatusConditions.isFinished(seen)) {
            return Step.NOTHING;
        }
        if (!status.phase().isOver()) {
            boolean isStopping = Objects.equals(seen.getSpec().getActiveDeadlineSeconds(), 1L);
            return run.getSpec().cancelled() && !isStopping ? Step.STOP : Step.NOTHING;
        }
        if (!before.phase().isOver()) {
            return Step.NOTHING; // The reason is written before the pod is deleted.
        }
        return !node.reports()
                ? Step.DELETE_AT_ONCE
                : seen.getMetadata().getDeletionTimestamp() == null ? Step.DELETE : Step.NOTHING;
    }

    private RunStatus ended(Pod seen) {
        ContainerStateTerminated end =
                state(seen).map(ContainerState::getTerminated).orElse(null);
        if ("Succeeded".equals(seen.getStatus().getPhase())) {
            return status(RunPhase.SUCCEEDED, Reason.RUN_SUCCEEDED, null, end);
        }
        if (run.getSpec().cancelled()) {
            return status(RunPhase.FAILED, Reason.RUN_CANCELLED, "it was cancelled", end);
        }
        if (Reason.DEADLINE_EXCEEDED.equals(seen.getStatus().getReason())) {
            return status(RunPhase.FAILED, Reason.DEADLINE_EXCEEDED, "it was stopped after " + timeout(), end);
        }
        if (end == null || seen.getStatus().getReason() != null) {
            String why = Objects.requireNonNullElse(seen.getStatus().getMessage(), "it gave no reason");
            return status(RunPhase.FAILED, Reason.RUN_LOST, "its node stopped it: " + why, end);
        }
        return switch (Objects.requireNonNullElse(end.getReason(), "")) {
            case "OOMKilled" -> status(RunPhase.FAILED, Reason.OUT_OF_MEMORY, "it exceeded its memory limit", end);
            case "StartError" -> failed(Reason.CONTAINER_NOT_STARTED, "it cannot be started: " + end.getMessage());
            default -> status(RunPhase.FAILED, Reason.RUN_FAILED, "it exited with code " + end.getExitCode(), end);
        };
    }

    /** Returns Pending, or Failed if the run was cancelled or has waited too long. */
    private RunStatus pending(@Nullable String reason, @Nullable String message) {
        if (run.getSpec().cancelled()) {
            return failed(Reason.RUN_CANCELLED, "it was cancelled before it began");
        }
        if (reason != null && FATAL_REASONS.contains(reason) && hasLasted(reason, PATIENCE)) {
            return failed(reason, message);
        }
        Instant made = Instant.parse(run.getMetadata().getCreationTimestamp());
        return now.isBefore(made.plusSeconds(run.getSpec().timeoutSeconds()))
                ? status(RunPhase.PENDING, reason, message, null)
                : failed(
                        Reason.DEADLINE_EXCEEDED,
                        "it did not begin within " + timeout() + (message == null ? "" : ": " + message));
    }

    private String timeout() {
        return run.getSpec().timeoutSeconds() + " s (timeoutSeconds)";
    }

    private boolean hasLasted(String reason, Duration time) {
        return reason.equals(before.reason())
                && before.since() != null
                && !now.isBefore(Instant.parse(before.since()).plus(time));
    }

    private RunStatus failed(String reason, @Nullable String message) {
        return status(RunPhase.FAILED, reason, message, null);
    }

    private RunStatus status(
            RunPhase phase, @Nullable String reason, @Nullable String message, @Nullable ContainerStateTerminated end) {
        boolean isSame = phase == before.phase() && Objects.equals(reason, before.reason()) && before.since() != null;
        return new RunStatus(
                phase,
                reason,
                message,
                isSame ? before.since() : Conditions.timestamp(now),
                pod == null ? before.pod() : pod.getMetadata().getName(),
                pod == null ? before.node() : pod.getSpec().getNodeName(),
                end == null ? null : end.getExitCode(),
                end == null || end.getMessage() == null || phase != RunPhase.FAILED
                        ? List.of()
                        : LastWords.lines(end.getMessage()));
    }

    private static Optional<ContainerState> state(Pod seen) {
        return Stream.ofNullable(seen.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .findFirst()
                .map(ContainerStatus::getState);
    }
}
