// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The last known disk use of one node's pods, in bytes by pod UID. Pure.
 *
 * @param running what the kubelet reports
 * @param files exited containers, and deleted files that are still open
 * @param images the project's running total of unpacked images
 */
record NodeDiskUse(Map<String, Long> running, Map<String, Long> files, Map<String, Long> images) {
    static final NodeDiskUse UNKNOWN = new NodeDiskUse(Map.of(), Map.of(), Map.of());

    /** Keeps the sum of a node's reports from overflowing. */
    private static final long MAX_POD_BYTES = 1L << 50;

    /** A missing or empty report leaves its part unchanged. Only the given pods are kept, which bounds the memory. */
    NodeDiskUse updated(List<Pod> pods, JsonNode summary, JsonNode details) {
        Map<String, Long> reported = new HashMap<>();
        summary.path("pods")
                .forEach(pod -> reported.put(
                        pod.at("/podRef/uid").asText(),
                        pod.at("/ephemeral-storage/usedBytes").asLong()));
        return new NodeDiskUse(
                latest(pods, running, reported),
                latest(pods, files, sizes(details.path("files"))),
                latest(pods, images, sizes(details.path("images"))));
    }

    private static Map<String, Long> sizes(JsonNode byPod) {
        Map<String, Long> sizes = new HashMap<>();
        byPod.properties().forEach(pod -> sizes.put(pod.getKey(), pod.getValue().asLong()));
        return sizes;
    }

    private static Map<String, Long> latest(List<Pod> pods, Map<String, Long> known, Map<String, Long> reported) {
        Map<String, Long> source = reported.isEmpty() ? known : reported;
        Map<String, Long> sizes = new HashMap<>();
        for (Pod pod : pods) {
            String uid = pod.getMetadata().getUid();
            sizes.put(uid, Math.clamp(source.getOrDefault(uid, 0L), 0, MAX_POD_BYTES));
        }
        return Map.copyOf(sizes);
    }
}
