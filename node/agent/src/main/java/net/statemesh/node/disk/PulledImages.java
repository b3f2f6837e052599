// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import net.statemesh.node.cri.ImageLayers;

/** Adds up the image layers of each project, so that a shared layer counts once. Pure. */
final class PulledImages {
    private PulledImages() {}

    /** Returns each project's running total, from the pod with the smallest images to the one with the largest. */
    static Map<String, Long> measure(Collection<Pod> pods, Map<String, Set<ImageLayers.Layer>> layers) {
        Function<Pod, Set<ImageLayers.Layer>> own =
                pod -> layers.getOrDefault(pod.getMetadata().getUid(), Set.of());
        Map<String, Set<ImageLayers.Layer>> projects = new HashMap<>();
        Map<String, Long> totals = new HashMap<>();
        for (Pod pod : pods.stream()
                .sorted(Comparator.comparingLong(each -> bytes(own.apply(each))))
                .toList()) {
            Set<ImageLayers.Layer> counted =
                    projects.computeIfAbsent(pod.getMetadata().getNamespace(), _ -> new HashSet<>());
            counted.addAll(own.apply(pod));
            totals.put(pod.getMetadata().getUid(), bytes(counted));
        }
        return totals;
    }

    private static long bytes(Set<ImageLayers.Layer> layers) {
        return layers.stream().mapToLong(ImageLayers.Layer::bytes).sum();
    }
}
