// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.node.NodeLife;
import org.jspecify.annotations.Nullable;

/** Converts pods to {@link Replica}s. */
final class Replicas {
    private Replicas() {}

    /**
     * Sorts by name, so that plans are deterministic.
     *
     * @param starting how long a container may take to become ready
     */
    static List<Replica> of(List<Pod> pods, Function<String, NodeLife> nodes, Instant now, Duration starting) {
        return pods.stream()
                .map(pod -> of(pod, nodes, now, starting))
                .sorted(Comparator.comparing(Replica::name))
                .toList();
    }

    private static Replica of(Pod pod, Function<String, NodeLife> nodes, Instant now, Duration starting) {
        String node = pod.getSpec().getNodeName();
        NodeLife life = node == null ? NodeLife.READY : nodes.apply(node);
        Trouble trouble = trouble(pod, life, now, starting);
        return new Replica(
                pod.getMetadata().getName(),
                pod.getMetadata().getUid(),
                label(pod, Labels.REVISION),
                node,
                state(pod, life, trouble),
                instant(pod.getMetadata().getCreationTimestamp(), now),
                pod.getMetadata().getDeletionTimestamp() == null ? drainingSince(pod, now) : null,
                finishedAt(pod, now),
                restarts(pod),
                trouble);
    }

    private static @Nullable Trouble trouble(Pod pod, NodeLife life, Instant now, Duration starting) {
        if (StatusConditions.isReady(pod) && life.reports()) {
            return null;
        }
        return switch (life) {
            case READY, NOT_READY ->
                Diagnosis.of(pod)
                        .map(found -> limitInterruption(found, pod, now, starting))
                        .or(() -> Readiness.trouble(pod, now, starting))
                        .orElse(null);
            case SILENT ->
                new Trouble(Reason.NODE_LOST, "node '" + pod.getSpec().getNodeName() + "' does not report", false);
            case DEAD -> new Trouble(Reason.NODE_DEAD, "node '" + pod.getSpec().getNodeName() + "' is dead", false);
            case LOST -> new Trouble(Reason.NODE_LOST, "node '" + pod.getSpec().getNodeName() + "' is lost", false);
            case GONE ->
                new Trouble(Reason.NODE_GONE, "node '" + pod.getSpec().getNodeName() + "' left the zone", false);
        };
    }

    /** A pull that is still being interrupted at the replica's deadline counts as failed. */
    private static Trouble limitInterruption(Trouble trouble, Pod pod, Instant now, Duration starting) {
        if (!trouble.isInterruptedPull()) {
            return trouble;
        }
        Instant deadline =
                instant(pod.getMetadata().getCreationTimestamp(), now).plus(starting);
        return now.isBefore(deadline) ? trouble : new Trouble(Reason.IMAGE_PULL_FAILED, trouble.message(), true);
    }

    private static ReplicaState state(Pod pod, NodeLife life, @Nullable Trouble trouble) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return ReplicaState.STOPPING;
        }
        if (StatusConditions.isFinished(pod)) {
            return ReplicaState.FAILED;
        }
        if (isDraining(pod)) {
            return ReplicaState.STOPPING;
        }
        if (!life.reports()) {
            return ReplicaState.UNKNOWN;
        }
        if (pod.getSpec().getNodeName() == null) {
            return ReplicaState.PENDING;
        }
        if (StatusConditions.isReady(pod)) {
            return ReplicaState.READY;
        }
        if (trouble != null
                && (trouble.reason().equals(Reason.CRASH_LOOPING)
                        || trouble.reason().equals(Reason.OUT_OF_MEMORY))) {
            return ReplicaState.CRASH_LOOPING;
        }
        return allRunning(pod) ? ReplicaState.NOT_READY : ReplicaState.STARTING;
    }

    private static boolean isDraining(Pod pod) {
        return annotation(pod, Annotations.DRAINING_SINCE) != null;
    }

    /** Treats a malformed time as long past, so that the replica does not drain forever. */
    private static @Nullable Instant drainingSince(Pod pod, Instant now) {
        try {
            return isDraining(pod) ? instant(annotation(pod, Annotations.DRAINING_SINCE), now) : null;
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    private static @Nullable String annotation(Pod pod, String key) {
        return ObjectMetadata.annotations(pod).get(key);
    }

    private static boolean allRunning(Pod pod) {
        List<ContainerStatus> statuses =
                pod.getStatus() == null ? List.of() : pod.getStatus().getContainerStatuses();
        return !statuses.isEmpty()
                && statuses.stream()
                        .allMatch(status ->
                                status.getState() != null && status.getState().getRunning() != null);
    }

    /** Returns the last container exit, or else the last Ready transition, or else the creation time. */
    private static @Nullable Instant finishedAt(Pod pod, Instant now) {
        if (!StatusConditions.isFinished(pod)) {
            return null;
        }
        Optional<Instant> containerEnd = pod.getStatus().getContainerStatuses().stream()
                .map(ContainerStatus::getState)
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .map(terminated -> terminated.getFinishedAt())
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .max(Comparator.naturalOrder());
        return containerEnd
                .or(() -> StatusConditions.of(pod, StatusConditions.READY)
                        .map(PodCondition::getLastTransitionTime)
                        .map(Instant::parse))
                .orElseGet(() -> instant(pod.getMetadata().getCreationTimestamp(), now));
    }

    private static int restarts(Pod pod) {
        return pod.getStatus() == null
                ? 0
                : pod.getStatus().getContainerStatuses().stream()
                        .map(ContainerStatus::getRestartCount)
                        .filter(Objects::nonNull)
                        .mapToInt(Integer::intValue)
                        .sum();
    }

    private static Instant instant(@Nullable String timestamp, Instant otherwise) {
        return timestamp == null ? otherwise : Instant.parse(timestamp);
    }

    private static String label(Pod pod, String label) {
        return ObjectMetadata.labels(pod).getOrDefault(label, "");
    }
}
