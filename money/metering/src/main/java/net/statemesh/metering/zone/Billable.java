// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import org.jspecify.annotations.Nullable;

/**
 * A running pod or an in-sync volume replica, before it is priced.
 *
 * @param pod the pod's name; empty for a volume replica
 * @param deadline when charging stops: the end of a terminating pod's grace period, or {@code created} if it fails
 *     its probes
 * @param requested the part of {@code size} that is reserved on the node
 */
public record Billable(
        String id,
        String project,
        String workload,
        String pod,
        String node,
        Reservation size,
        long created,
        long deadline,
        Reservation requested) {
    public Billable(
            String id,
            String project,
            String workload,
            String pod,
            String node,
            Reservation size,
            long created,
            long deadline) {
        this(id, project, workload, pod, node, size, created, deadline, size);
    }

    /**
     * Whether a container of the pod has started and the pod has not finished. Readiness and the phase {@code Pending}
     * do not matter, because the customer controls them.
     */
    public static boolean isRunning(Pod pod) {
        PodStatus status = pod.getStatus();
        return status != null
                && !StatusConditions.isFinished(pod)
                && ("Running".equals(status.getPhase())
                        || Stream.concat(
                                        status.getInitContainerStatuses().stream(),
                                        status.getContainerStatuses().stream())
                                .anyMatch(each -> hasStarted(each.getState()) || hasStarted(each.getLastState())));
    }

    private static boolean hasStarted(@Nullable ContainerState state) {
        return state != null && (state.getRunning() != null || state.getTerminated() != null);
    }

    boolean isTerminating() {
        return deadline != Long.MAX_VALUE && deadline != created;
    }

    Billable unpaid() {
        return new Billable(id, project, workload, pod, node, size, created, created, requested);
    }

    static List<Billable> ofPod(Pod pod) {
        ObjectMeta metadata = pod.getMetadata();
        if (!isRunning(pod) || pod.getSpec().getNodeName() == null) {
            return List.of();
        }
        long deadline = metadata.getDeletionTimestamp() == null
                ? Long.MAX_VALUE
                : Instant.parse(metadata.getDeletionTimestamp()).getEpochSecond();
        return List.of(new Billable(
                metadata.getUid(),
                metadata.getNamespace(),
                workloadOf(metadata),
                metadata.getName(),
                pod.getSpec().getNodeName(),
                Reservation.of(pod),
                createdAt(pod),
                deadline,
                Reservation.requestedBy(pod)));
    }

    static List<Billable> ofVolume(Volume volume) {
        VolumeStatus status = volume.getStatus();
        if (status == null
                || status.copies() == null
                || status.phase() == VolumeStatus.Phase.DELETED
                || status.phase() == VolumeStatus.Phase.UNAVAILABLE) {
            return List.of();
        }
        ObjectMeta metadata = volume.getMetadata();
        return status.copies().stream()
                .filter(VolumeStatus.Copy::whole)
                .limit(status.wantedCopies())
                .map(replica -> new Billable(
                        metadata.getUid() + "/" + replica.node(),
                        metadata.getNamespace(),
                        "volume/" + status.claim(),
                        "",
                        replica.node(),
                        Reservation.ofStorage(status.sizeBytes()),
                        createdAt(volume),
                        Long.MAX_VALUE))
                .toList();
    }

    static long createdAt(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp()).getEpochSecond();
    }

    private static String workloadOf(ObjectMeta pod) {
        return pod.getOwnerReferences().stream()
                .findFirst()
                .map(owner -> {
                    String suffix = "-" + pod.getLabels().get("pod-template-hash");
                    String name = owner.getName();
                    if ("ReplicaSet".equals(owner.getKind()) && name.endsWith(suffix)) {
                        return "deployment/" + name.substring(0, name.length() - suffix.length());
                    }
                    return "Application".equals(owner.getKind())
                            ? name
                            : owner.getKind().toLowerCase(Locale.ROOT) + "/" + name;
                })
                // A customer can put any text into an owner reference.
                .filter(name -> name.matches("[a-z0-9][a-z0-9./-]{0,299}"))
                .orElse("pod/" + pod.getName());
    }
}
