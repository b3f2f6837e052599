// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.Sidecars;

/**
 * Checks a pod's disk usage against the {@code sizeLimit} of its emptyDirs and the {@code limits.ephemeral-storage} of
 * its containers (Kubernetes, Local ephemeral storage). The messages match the kubelet's, because tools parse them.
 */
final class StorageLimits {
    static final String RESOURCE = "ephemeral-storage";

    private StorageLimits() {}

    /**
     * A pod's disk usage in bytes.
     *
     * @param volumes by volume name
     * @param containers the writable layer and logs, by container name
     */
    record Use(Map<String, Long> volumes, Map<String, Long> containers) {
        private long total() {
            return LongStream.concat(
                            volumes.values().stream().mapToLong(Long::longValue),
                            containers.values().stream().mapToLong(Long::longValue))
                    .sum();
        }
    }

    static boolean has(Pod pod) {
        return limitOfPod(pod).isPresent()
                || pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> limit(volume).isPresent());
    }

    /** Returns the eviction message if a limit is exceeded. */
    static Optional<String> exceeded(Pod pod, Use use) {
        return Stream.of(volumes(pod, use), together(pod, use), containers(pod, use))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> volumes(Pod pod, Use use) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> limit(volume)
                        .filter(limit -> use.volumes().getOrDefault(volume.getName(), 0L) > Quantities.bytes(limit))
                        .isPresent())
                .findFirst()
                .map(volume -> "Usage of EmptyDir volume \"" + volume.getName() + "\" exceeds the limit \""
                        + volume.getEmptyDir().getSizeLimit() + "\". ");
    }

    private static Optional<Quantity> limit(Volume volume) {
        return Optional.ofNullable(volume.getEmptyDir())
                .map(source -> source.getSizeLimit())
                .filter(size -> Quantities.bytes(size) > 0);
    }

    private static Optional<String> together(Pod pod, Use use) {
        return limitOfPod(pod)
                .filter(limit -> use.total() > limit)
                .map(limit -> "Pod ephemeral local storage usage exceeds the total limit of containers "
                        + Quantities.ofBytes(limit) + ". ");
    }

    private static Optional<String> containers(Pod pod, Use use) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> limit(container)
                        .filter(limit ->
                                use.containers().getOrDefault(container.getName(), 0L) > Quantities.bytes(limit))
                        .isPresent())
                .findFirst()
                .map(container -> "Container " + container.getName()
                        + " exceeded its local ephemeral storage limit \""
                        + limit(container).orElseThrow() + "\". ");
    }

    /** Returns the peak sum of the limits of containers that run together, or empty if none has one. */
    private static Optional<Long> limitOfPod(Pod pod) {
        PodSpec spec = pod.getSpec();
        boolean any = Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .anyMatch(container -> limit(container).isPresent());
        return any
                ? Optional.of(Sidecars.mostAtOneTime(
                        spec,
                        container -> limit(container).map(Quantities::bytes).orElse(0L),
                        0L,
                        Long::sum,
                        Math::max))
                : Optional.empty();
    }

    private static Optional<Quantity> limit(Container container) {
        return Optional.ofNullable(container.getResources())
                .map(resources -> resources.getLimits())
                .map(limits -> limits.get(RESOURCE));
    }
}
