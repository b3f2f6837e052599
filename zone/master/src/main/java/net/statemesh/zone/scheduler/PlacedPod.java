// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.node.NodeStanding;

/**
 * A pod that reserves capacity on a node.
 *
 * @param key {@code namespace/name}
 * @param ending whether it is terminating
 * @param apart its required anti-affinity rules
 */
public record PlacedPod(
        String uid,
        String key,
        String node,
        String application,
        Resources resources,
        int priority,
        boolean ending,
        List<NeighbourRule> apart,
        Map<String, String> labels) {
    public PlacedPod(
            String uid,
            String key,
            String node,
            String application,
            Resources resources,
            int priority,
            boolean ending,
            List<NeighbourRule> apart) {
        this(uid, key, node, application, resources, priority, ending, apart, Map.of());
    }

    static PlacedPod of(Pod pod) {
        return new PlacedPod(
                pod.getMetadata().getUid(),
                pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName(),
                pod.getSpec().getNodeName(),
                PodRequest.application(pod),
                PodRequest.reserved(pod),
                PodRequest.priority(pod),
                pod.getMetadata().getDeletionTimestamp() != null,
                required(PlacementRules.of(pod).apart()),
                ObjectMetadata.labels(pod));
    }

    static PlacedPod of(PodRequest pod, String node) {
        return new PlacedPod(
                pod.uid(),
                pod.key(),
                node,
                pod.application(),
                pod.resources(),
                pod.priority(),
                false,
                required(pod.apart()),
                pod.labels());
    }

    /** Challenges run on unreserved capacity, and reserve none themselves. */
    static boolean isChallenge(Pod pod) {
        return NodeStanding.CHALLENGE_NAMESPACE.equals(pod.getMetadata().getNamespace());
    }

    PlacedPod asEnding(boolean told) {
        return new PlacedPod(uid, key, node, application, resources, priority, told, apart, labels);
    }

    private static List<NeighbourRule> required(List<NeighbourRule> rules) {
        return rules.stream().filter(NeighbourRule::required).toList();
    }
}
