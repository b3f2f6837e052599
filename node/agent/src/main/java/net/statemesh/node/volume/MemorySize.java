// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.container.Resources;

/**
 * Computes the size of a memory-backed emptyDir (Kubernetes, Volumes: emptyDir). Its contents count as the pod's
 * memory.
 */
final class MemorySize {
    /** tmpfs treats size 0 as unlimited. */
    private static final long UNLIMITED = 0;

    private MemorySize() {}

    /** Returns the smallest of {@code sizeLimit}, the pod's memory limit and the node's memory, in bytes. */
    static long of(EmptyDirVolumeSource source, PodFields fields) {
        Optional<Long> wanted = Optional.ofNullable(source.getSizeLimit())
                .map(Quantities::bytes)
                .filter(size -> size > 0);
        Optional<Long> pod = Resources.ofPod(fields.pod().getSpec()).memory();
        Optional<Long> node =
                Optional.ofNullable(fields.capacity().get(Resources.MEMORY)).map(Quantities::bytes);
        return Stream.of(wanted, pod, node)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .orElse(UNLIMITED);
    }
}
