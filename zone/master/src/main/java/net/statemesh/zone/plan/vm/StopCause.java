// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VirtualMachine;

/** Why the master has set {@code spec.stopped}. It is stored in annotations, so that one write records the stop and its cause. */
public record StopCause(String reason, String message) {
    public static final String REASON = ApiGroup.GROUP + "/stop-reason";
    public static final String MESSAGE = ApiGroup.GROUP + "/stop-message";

    public static Optional<StopCause> recordedIn(VirtualMachine machine) {
        Map<String, String> annotations = Absent.map(machine.getMetadata().getAnnotations());
        return Optional.ofNullable(annotations.get(REASON))
                .map(reason -> new StopCause(reason, annotations.getOrDefault(MESSAGE, "")));
    }

    /** The node restarts a container that has exited, so its previous state counts too. */
    static Optional<StopCause> reportedBy(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()))
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .flatMap(exit -> switch (Absent.or(exit.getExitCode(), 0)) {
                    case RunnerPod.EXIT_POWERED_OFF ->
                        Stream.of(new StopCause(Reason.GUEST_POWERED_OFF, "The guest powered itself off."));
                    case RunnerPod.EXIT_REJECTED ->
                        Stream.of(new StopCause(
                                Reason.BOOT_DATA_REJECTED,
                                Absent.or(exit.getMessage(), "").strip()));
                    default -> Stream.<StopCause>empty();
                })
                .findFirst();
    }

    public boolean isFailure() {
        return !reason.equals(Reason.GUEST_POWERED_OFF);
    }
}
