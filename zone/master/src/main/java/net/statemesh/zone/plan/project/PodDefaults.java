// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.price.Reservation;

/**
 * Drops {@code NET_RAW} from each container, and gives it a memory limit and a limit on the node's disk if it sets
 * none. Only dedicated clusters use this. A LimitRange cannot do it, because its fixed default makes a pod with a
 * larger request invalid.
 */
public final class PodDefaults {
    private static final String MEMORY = "memory";
    private static final String DISK = "ephemeral-storage";
    private static final long DISK_BYTES = 10L << 30;

    /** Without a request, Kubernetes would reserve the whole limit. */
    private static final Quantity REQUEST = new Quantity("32Mi");

    private PodDefaults() {}

    /**
     * Returns a copy of a new pod. The kubelet counts {@code emptyDir} volumes against the disk limit, so their sizes
     * are added to it.
     */
    public static Pod applyTo(Pod pod) {
        Pod limited = pod.edit().build();
        PodSpec spec = limited.getSpec();
        BigDecimal disk = spec.getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getEmptyDir()))
                .flatMap(emptyDir -> Stream.ofNullable(emptyDir.getSizeLimit()))
                .map(Quantity::getNumericalAmount)
                .reduce(BigDecimal.valueOf(DISK_BYTES), BigDecimal::add);
        boolean hasPodLimit = spec.getResources() != null && isLimited(spec.getResources(), MEMORY);
        Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .forEach(container -> {
                    dropRawSockets(container);
                    limit(container, DISK, disk);
                    if (!hasPodLimit) {
                        limit(container, MEMORY, BigDecimal.valueOf(Reservation.DEFAULT_MEMORY_LIMIT_BYTES));
                    }
                });
        return limited;
    }

    /** Packet sockets bypass the queue that limits a pod's bandwidth. */
    private static void dropRawSockets(Container container) {
        container.setSecurityContext(new SecurityContextBuilder(container.getSecurityContext())
                .editOrNewCapabilities()
                .removeFromDrop("NET_RAW")
                .addToDrop("NET_RAW")
                .endCapabilities()
                .build());
    }

    /** Kubernetes treats a limit of zero as no limit. */
    private static boolean isLimited(ResourceRequirements given, String resource) {
        return Quantities.bytes(given.getLimits().get(resource)) > 0;
    }

    private static void limit(Container container, String resource, BigDecimal leastBytes) {
        ResourceRequirements given = Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
        if (!isLimited(given, resource)) {
            Quantity request = given.getRequests().getOrDefault(resource, REQUEST);
            BigDecimal bytes = leastBytes.max(request.getNumericalAmount().multiply(BigDecimal.TWO));
            container.setResources(given.edit()
                    .addToRequests(resource, request)
                    .addToLimits(
                            resource,
                            Quantities.ofBytes(bytes.min(BigDecimal.valueOf(Long.MAX_VALUE))
                                    .longValue()))
                    .build());
        }
    }
}
