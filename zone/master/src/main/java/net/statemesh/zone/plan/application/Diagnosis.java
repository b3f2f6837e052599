// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.ImagePulls;
import net.statemesh.api.KubeletCache;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.ImageVolumes;
import org.jspecify.annotations.Nullable;

/**
 * Explains from a pod's status why it cannot be scheduled, start or keep running. {@link Readiness} covers failing
 * probes.
 */
public final class Diagnosis {
    private static final Set<String> PULL_FAILURES = Set.of(
            "ErrImagePull",
            "ImagePullBackOff",
            "InvalidImageName",
            "ErrImageNeverPull",
            "RegistryUnavailable",
            "ImageInspectError");
    private static final Set<String> START_FAILURES =
            Set.of("CreateContainerConfigError", "CreateContainerError", "RunContainerError", "StartError");
    private static final String CRASH_BACK_OFF = "CrashLoopBackOff";
    private static final String OOM_KILLED = "OOMKilled";
    private static final String START_ERROR = "StartError";
    /** The kubelet reports this reason, with the exit code 137, for a container that it stopped before creating it. */
    private static final String NEVER_CREATED = "ContainerStatusUnknown";

    private static final int MAX_MESSAGE_LENGTH = 1500;

    private Diagnosis() {}

    public static Optional<Trouble> of(Pod pod) {
        if (pod.getSpec().getNodeName() == null) {
            return unscheduled(pod);
        }
        return statuses(pod)
                .map(status -> ofContainer(pod, status))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Trouble> unscheduled(Pod pod) {
        return StatusConditions.of(pod, "PodScheduled")
                .filter(condition -> "False".equals(condition.getStatus()))
                .map(condition -> {
                    String message = Objects.requireNonNullElse(condition.getMessage(), "no node fits");
                    return pod.getStatus().getNominatedNodeName() != null
                            ? new Trouble(Reason.MAKING_ROOM, message, false)
                            : new Trouble(
                                    Objects.requireNonNullElse(condition.getReason(), Reason.UNSCHEDULABLE),
                                    message,
                                    true);
                });
    }

    static Stream<ContainerStatus> statuses(Pod pod) {
        return pod.getStatus() == null
                ? Stream.empty()
                : Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream());
    }

    private static Optional<Trouble> ofContainer(Pod pod, ContainerStatus status) {
        ContainerState state = status.getState();
        if (state == null) {
            return Optional.empty();
        }
        if (state.getWaiting() != null) {
            return waiting(pod, status, state.getWaiting());
        }
        if (state.getTerminated() != null && failed(pod, status, state.getTerminated())) {
            return exited(pod, status, state.getTerminated());
        }
        return Optional.empty();
    }

    private static Optional<Trouble> waiting(Pod pod, ContainerStatus status, ContainerStateWaiting waiting) {
        String reason = Objects.requireNonNullElse(waiting.getReason(), "");
        List<String> uncovered = ImageVolumes.pathsIn(Objects.requireNonNullElse(waiting.getMessage(), ""));
        if (!uncovered.isEmpty() && !reason.equals(CRASH_BACK_OFF)) {
            return Optional.of(new Trouble(
                    Reason.CONTAINER_NOT_STARTED,
                    "container '" + status.getName() + "' cannot be started: "
                            + words(ImageVolumes.sentence(uncovered), reason)
                            + "; mount a volume or a file system there, or a scratch folder if the data need not last",
                    true));
        }
        if (PULL_FAILURES.contains(reason)) {
            boolean isInterrupted = ImagePulls.isInterruption(waiting.getMessage());
            return Optional.of(new Trouble(
                    isInterrupted ? Reason.IMAGE_PULL_INTERRUPTED : Reason.IMAGE_PULL_FAILED,
                    "image '" + status.getImage() + "' of container '" + status.getName() + "' cannot be pulled: "
                            + words(waiting.getMessage(), reason),
                    !isInterrupted));
        }
        if (reason.equals(Reason.VOLUME_NOT_MOUNTED)) {
            return Optional.of(new Trouble(reason, words(waiting.getMessage(), reason), false));
        }
        if (START_FAILURES.contains(reason) && !KubeletCache.isCauseOf(waiting.getMessage())) {
            String message = words(waiting.getMessage(), reason);
            boolean secret = message.toLowerCase(Locale.ROOT).contains("secret");
            return Optional.of(new Trouble(
                    secret ? Reason.SECRET_MISSING : Reason.CONTAINER_NOT_STARTED,
                    "container '" + status.getName() + "' cannot be started: " + message,
                    true));
        }
        ContainerStateTerminated last =
                status.getLastState() == null ? null : status.getLastState().getTerminated();
        if (reason.equals(CRASH_BACK_OFF) && last != null) {
            return exited(pod, status, last);
        }
        return Optional.empty();
    }

    /** A container has not crashed if it never ran, or if the deletion of its pod stopped it. */
    private static Optional<Trouble> exited(Pod pod, ContainerStatus status, ContainerStateTerminated last) {
        if (NEVER_CREATED.equals(last.getReason())) {
            return Optional.empty();
        }
        if (START_ERROR.equals(last.getReason())) {
            return Optional.of(new Trouble(
                    Reason.CONTAINER_NOT_STARTED,
                    "container '" + status.getName() + "' cannot be started: " + words(last.getMessage(), START_ERROR),
                    true));
        }
        boolean wasStopped = pod.getMetadata().getDeletionTimestamp() != null
                && status.getState().getTerminated() != null;
        return wasStopped ? Optional.empty() : Optional.of(crash(status, last));
    }

    /** Only an init container may exit, and only with code 0. */
    private static boolean failed(Pod pod, ContainerStatus status, ContainerStateTerminated terminated) {
        boolean init = pod.getStatus().getInitContainerStatuses().contains(status);
        return !init || exitCode(terminated) != 0;
    }

    private static Trouble crash(ContainerStatus status, ContainerStateTerminated last) {
        boolean outOfMemory = OOM_KILLED.equals(last.getReason());
        String message = "container '" + status.getName() + "' "
                + (outOfMemory ? "exceeded its memory limit and was killed" : "exited with code " + exitCode(last))
                + lastLines(last.getMessage());
        return new Trouble(
                outOfMemory ? Reason.OUT_OF_MEMORY : Reason.CRASH_LOOPING, message, true, LastWords.lines(last));
    }

    /** Formats the termination message, which falls back to the tail of the log. */
    private static String lastLines(@Nullable String message) {
        return message == null || message.isBlank() ? "" : ". Its last output: " + words(message, "");
    }

    private static int exitCode(ContainerStateTerminated terminated) {
        return terminated.getExitCode() == null ? 0 : terminated.getExitCode();
    }

    private static String words(@Nullable String message, String otherwise) {
        if (message == null || message.isBlank()) {
            return otherwise;
        }
        String text = message.strip();
        return text.length() <= MAX_MESSAGE_LENGTH ? text : "…" + text.substring(text.length() - MAX_MESSAGE_LENGTH);
    }
}
