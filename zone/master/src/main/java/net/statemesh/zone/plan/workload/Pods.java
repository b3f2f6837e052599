// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.StatusConditions;

/** Accessors for a pod's lifecycle state. */
public final class Pods {
    public static final String SUCCEEDED = "Succeeded";
    public static final String FAILED = "Failed";
    public static final String PENDING = "Pending";

    private Pods() {}

    public static String phase(Pod pod) {
        return pod.getStatus() == null
                ? PENDING
                : Objects.requireNonNullElse(pod.getStatus().getPhase(), PENDING);
    }

    public static boolean isFinished(Pod pod) {
        return StatusConditions.isFinished(pod);
    }

    /** Returns whether its termination was confirmed or forced. */
    public static boolean waitsForFinalizersOnly(Pod pod) {
        return Metadata.isDeleting(pod) && Objects.equals(pod.getMetadata().getDeletionGracePeriodSeconds(), 0L);
    }

    /** Returns the statuses of init and regular containers. */
    public static Stream<ContainerStatus> containers(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()));
    }
}
