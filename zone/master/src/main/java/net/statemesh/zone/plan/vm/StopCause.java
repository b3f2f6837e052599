// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VirtualMachine;

/**
 * Why the master has set {@code spec.stopped}. It is stored in annotations, so that one write records the stop and its
 * cause.
 *
 * @param emptyClaims the claims of a pod that rejected its input before any of them held a disk
 */
public record StopCause(String reason, String message, List<String> emptyClaims) {
    public static final String REASON = ApiGroup.GROUP + "/stop-reason";
    public static final String MESSAGE = ApiGroup.GROUP + "/stop-message";
    public static final String EMPTY_CLAIMS = ApiGroup.GROUP + "/empty-claims";

    public static Optional<StopCause> recordedIn(VirtualMachine machine) {
        Map<String, String> annotations = Absent.map(machine.getMetadata().getAnnotations());
        return Optional.ofNullable(annotations.get(REASON))
                .map(reason -> new StopCause(
                        reason,
                        annotations.getOrDefault(MESSAGE, ""),
                        Stream.ofNullable(annotations.get(EMPTY_CLAIMS))
                                .flatMap(names -> Stream.of(names.split(",")))
                                .toList()));
    }

    /** The node restarts a container that has exited, so its previous state counts too. */
    static Optional<StopCause> reportedBy(Pod pod, boolean wasImported) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()))
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .flatMap(exit -> switch (Absent.or(exit.getExitCode(), 0)) {
                    case RunnerPod.EXIT_POWERED_OFF ->
                        Stream.of(new StopCause(Reason.GUEST_POWERED_OFF, "The guest powered itself off.", List.of()));
                    case RunnerPod.EXIT_REJECTED -> Stream.of(rejection(exit, List.of()));
                    // A volume that has lost its disk can still have snapshots of it.
                    case RunnerPod.EXIT_REJECTED_EMPTY ->
                        Stream.of(rejection(exit, wasImported ? List.of() : claimsOf(pod)));
                    default -> Stream.<StopCause>empty();
                })
                .findFirst();
    }

    private static StopCause rejection(ContainerStateTerminated exit, List<String> emptyClaims) {
        return new StopCause(
                Reason.BOOT_DATA_REJECTED, Absent.or(exit.getMessage(), "").strip(), emptyClaims);
    }

    private static List<String> claimsOf(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .filter(Objects::nonNull)
                .map(PersistentVolumeClaimVolumeSource::getClaimName)
                .toList();
    }

    public boolean isFailure() {
        return !reason.equals(Reason.GUEST_POWERED_OFF);
    }
}
