// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.SandboxView;
import org.jspecify.annotations.Nullable;

/** Computes the Kubernetes status of a pod. */
final class PodStatuses {
    private static final Set<String> OWN_CONDITIONS = Set.of("PodScheduled", "Initialized", "ContainersReady", "Ready");

    private static final String FAILED = "Failed";

    private PodStatuses() {}

    static PodStatus of(PodInput in, ProbePlan probes, Optional<Refusal> refusal) {
        PodStatus reported = in.pod().getStatus();
        boolean wasFinal = isFinal(reported);
        if (wasFinal && in.view().isEmpty()) {
            return reported;
        }
        Optional<Refusal> over = refusal.filter(_ -> in.alive().isEmpty() && !in.mayStartSomething());
        if (over.isPresent() && in.view().isEmpty()) {
            return refused(in, over.get());
        }
        List<ContainerStatus> inits = in.initContainers().stream()
                .map(c -> ContainerStatuses.of(in, probes, c))
                .toList();
        List<ContainerStatus> mains = in.mainContainers().stream()
                .map(c -> ContainerStatuses.of(in, probes, c))
                .toList();
        String phase = wasFinal ? reported.getPhase() : over.isPresent() ? FAILED : phase(in, mains);
        String ip = in.readySandbox().map(SandboxView::ip).orElse("");
        return new PodStatusBuilder()
                .withPhase(phase)
                .withHostIP(in.hostIp())
                .withPodIP(ip.isEmpty() ? null : ip)
                .withPodIPs(ip.isEmpty() ? List.of() : List.of(new PodIP(ip)))
                .withStartTime(startTime(in))
                .withQosClass(Qos.of(in.pod().getSpec()).toString())
                .withConditions(conditions(in, probes, phase, inits, mains))
                .withInitContainerStatuses(inits)
                .withContainerStatuses(mains)
                .withReason(
                        wasFinal
                                ? reported.getReason()
                                : over.map(Refusal::reason).orElse(null))
                .withMessage(
                        wasFinal
                                ? reported.getMessage()
                                : over.map(Refusal::message).orElseGet(() -> sandboxTrouble(in)))
                .build();
    }

    private static PodStatus refused(PodInput in, Refusal refusal) {
        return new PodStatusBuilder()
                .withPhase(FAILED)
                .withReason(refusal.reason())
                .withMessage(refusal.message())
                .withHostIP(in.hostIp())
                .withStartTime(startTime(in))
                .withQosClass(Qos.of(in.pod().getSpec()).toString())
                .build();
    }

    /** Returns whether the phase is terminal. A terminal phase never changes, regardless of the runtime's state. */
    static boolean isFinal(@Nullable PodStatus status) {
        return status != null && ("Succeeded".equals(status.getPhase()) || FAILED.equals(status.getPhase()));
    }

    private static @Nullable String sandboxTrouble(PodInput in) {
        Failure failure = in.memory().failures().get(Action.CreateSandbox.KEY);
        return failure == null ? null : failure.reason() + ": " + failure.message();
    }

    /** Returns the pod's recorded start time, or now if it has none. */
    static String startTime(PodInput in) {
        PodStatus known = in.memory().status();
        if (known != null && known.getStartTime() != null) {
            return known.getStartTime();
        }
        PodStatus reported = in.pod().getStatus();
        return reported != null && reported.getStartTime() != null ? reported.getStartTime() : seconds(in.now());
    }

    private static String phase(PodInput in, List<ContainerStatus> mains) {
        boolean sidecarsRun = in.alive().stream().anyMatch(c -> in.isSidecar(c.name()));
        if (in.finished() && sidecarsRun) {
            return in.initFailed() ? "Pending" : "Running";
        }
        if (in.initFailed()) {
            return FAILED;
        }
        if (in.finished()) {
            boolean allWell = mains.stream()
                    .allMatch(s -> s.getState().getTerminated() != null
                            && s.getState().getTerminated().getExitCode() == 0);
            return allWell ? "Succeeded" : FAILED;
        }
        boolean anyNeverRan = mains.stream()
                .anyMatch(s -> s.getState().getWaiting() != null
                        && (s.getLastState() == null || s.getLastState().getTerminated() == null));
        if (!anyNeverRan) {
            return sidecarsRun ? "Running" : endedByDeletion(in, mains).orElse("Running");
        }
        return "Pending";
    }

    /** A deleted pod whose containers have all exited is terminal, regardless of its restart policy. */
    private static Optional<String> endedByDeletion(PodInput in, List<ContainerStatus> mains) {
        boolean over =
                in.terminating() && mains.stream().allMatch(s -> s.getState().getTerminated() != null);
        if (!over) {
            return Optional.empty();
        }
        boolean well = mains.stream().allMatch(s -> s.getState().getTerminated().getExitCode() == 0);
        return Optional.of(well ? "Succeeded" : FAILED);
    }

    private static List<PodCondition> conditions(
            PodInput in, ProbePlan probes, String phase, List<ContainerStatus> inits, List<ContainerStatus> mains) {
        boolean completed = phase.equals("Succeeded");
        boolean initialized = in.nextInit(probes::mayBeFollowed).isEmpty()
                && (in.initContainers().isEmpty() || !in.view().isEmpty());
        List<ContainerStatus> lasting = Stream.concat(
                        inits.stream().filter(status -> in.isSidecar(status.getName())), mains.stream())
                .toList();
        boolean containersReady = lasting.stream().allMatch(ContainerStatus::getReady) && phase.equals("Running");
        boolean gatesOpen = openGates(in);
        String why = completed ? "PodCompleted" : "ContainersNotReady";
        String which = "containers with unready status: " + unready(lasting) + complaints(in, probes);
        List<PodCondition> all = new ArrayList<>(foreign(in));
        all.add(condition(in, "PodScheduled", true, null, null));
        all.add(condition(
                in,
                "Initialized",
                initialized,
                "ContainersNotInitialized",
                "containers with incomplete status: " + unready(inits)));
        all.add(condition(in, "ContainersReady", containersReady, why, which));
        all.add(condition(
                in,
                "Ready",
                containersReady && gatesOpen,
                containersReady ? "ReadinessGatesNotReady" : why,
                containersReady ? "a readiness gate is not true" : which));
        return all;
    }

    /** Formats names as Kubernetes does: {@code [web log]}. */
    private static String unready(List<ContainerStatus> statuses) {
        return statuses.stream()
                .filter(s -> !s.getReady())
                .map(ContainerStatus::getName)
                .collect(Collectors.joining(" ", "[", "]"));
    }

    /** Returns the probe failures of running containers that are not ready. */
    private static String complaints(PodInput in, ProbePlan probes) {
        return in.view().containers().stream()
                .filter(ContainerView::running)
                .flatMap(container -> probes.complaint(container).stream())
                .map(complaint -> "; " + complaint)
                .collect(Collectors.joining());
    }

    private static boolean openGates(PodInput in) {
        Set<String> trueConditions = foreign(in).stream()
                .filter(c -> "True".equals(c.getStatus()))
                .map(PodCondition::getType)
                .collect(Collectors.toSet());
        return in.pod().getSpec().getReadinessGates().stream()
                .allMatch(gate -> trueConditions.contains(gate.getConditionType()));
    }

    /** Returns the conditions that other components wrote. */
    private static List<PodCondition> foreign(PodInput in) {
        PodStatus reported = in.pod().getStatus();
        return reported == null
                ? List.of()
                : reported.getConditions().stream()
                        .filter(c -> !OWN_CONDITIONS.contains(c.getType()))
                        .toList();
    }

    private static PodCondition condition(
            PodInput in, String type, boolean isTrue, @Nullable String reason, @Nullable String message) {
        String status = isTrue ? "True" : "False";
        return new PodConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(isTrue ? null : reason)
                .withMessage(isTrue ? null : message)
                .withLastTransitionTime(previous(in, type)
                        .filter(c -> status.equals(c.getStatus()))
                        .map(PodCondition::getLastTransitionTime)
                        .filter(Objects::nonNull)
                        .orElseGet(() -> seconds(in.now())))
                .build();
    }

    private static Optional<PodCondition> previous(PodInput in, String type) {
        PodStatus status =
                in.memory().status() != null ? in.memory().status() : in.pod().getStatus();
        return status == null
                ? Optional.empty()
                : status.getConditions().stream()
                        .filter(c -> type.equals(c.getType()))
                        .findFirst();
    }

    /** Truncates to whole seconds like all Kubernetes timestamps, so that they compare consistently. */
    static String seconds(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond()).toString();
    }
}
