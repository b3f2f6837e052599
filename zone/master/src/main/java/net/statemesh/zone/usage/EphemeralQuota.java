// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import net.statemesh.api.Quantities;
import net.statemesh.api.StatusConditions;

/** Chooses the pods to evict from one node. The quota applies to each node, so a false report harms no other. Pure. */
final class EphemeralQuota {
    record Eviction(Pod pod, String message) {}

    private EphemeralQuota() {}

    /** Takes each project's finished pods, and then its largest, until the others fit. Sizes are in bytes. */
    static List<Eviction> evictions(List<Pod> pods, NodeDiskUse use, Map<String, Long> limits) {
        ToLongFunction<Pod> bytes = pod -> (StatusConditions.isFinished(pod)
                        ? 0
                        : use.running().getOrDefault(pod.getMetadata().getUid(), 0L))
                + use.files().getOrDefault(pod.getMetadata().getUid(), 0L);
        Comparator<Pod> keptFirst =
                Comparator.<Pod, Boolean>comparing(StatusConditions::isFinished).thenComparingLong(bytes);
        Map<String, Long> sums = new HashMap<>();
        List<Eviction> evictions = new ArrayList<>();
        for (Pod pod : pods.stream().sorted(keptFirst).toList()) {
            String project = pod.getMetadata().getNamespace();
            long limit = limits.getOrDefault(project, Long.MAX_VALUE);
            long sum = sums.getOrDefault(project, 0L) + bytes.applyAsLong(pod);
            if (sum <= limit) {
                sums.put(project, sum);
            } else {
                evictions.add(new Eviction(
                        pod,
                        "The pod was evicted, because the project's container files and logs on %s exceed its quota ephemeralStorage of %s. This pod used %dMi. Write to a volume, or ask the zone administrator for a larger quota."
                                .formatted(
                                        pod.getSpec().getNodeName(),
                                        Quantities.ofBytes(limit),
                                        Math.ceilDiv(bytes.applyAsLong(pod), 1 << 20))));
            }
        }
        return evictions;
    }

    /** Takes the pods whose running total of unpacked images is beyond their project's limit. */
    static List<Eviction> imageEvictions(List<Pod> pods, NodeDiskUse use, Map<String, Long> limits) {
        ToLongFunction<Pod> limit = pod -> limits.getOrDefault(pod.getMetadata().getNamespace(), Long.MAX_VALUE);
        return pods.stream()
                .filter(pod -> use.images().getOrDefault(pod.getMetadata().getUid(), 0L) > limit.applyAsLong(pod))
                .map(pod -> new Eviction(
                        pod,
                        "The pod was evicted, because the project's unpacked images on %s exceed its quota images of %s. Use smaller images, or ask the zone administrator for a larger quota."
                                .formatted(pod.getSpec().getNodeName(), Quantities.ofBytes(limit.applyAsLong(pod)))))
                .toList();
    }
}
