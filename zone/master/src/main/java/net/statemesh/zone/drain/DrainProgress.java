// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.zone.cache.ReplicaOwners;

/**
 * The content of a node's {@code Drained} condition.
 *
 * @param status {@code True} when no replica is left and no volume needs the node
 */
record DrainProgress(String status, String reason, String message) {
    private static final int MAX_NAMED = 10;

    /** Returns the desired condition, or empty if the node was never drained. */
    static Optional<DrainProgress> of(Node node, Collection<Pod> pods, ReplicaOwners owners) {
        Optional<String> by = DrainedNodes.by(node);
        if (by.isEmpty()) {
            return condition(node)
                    .map(said -> new DrainProgress("False", Reason.UNCORDONED, "the node accepts new replicas again"));
        }
        List<String> left = pods.stream()
                .filter(pod -> node.getMetadata().getName().equals(pod.getSpec().getNodeName()))
                .filter(pod -> owners.of(pod).isPresent())
                .filter(pod -> !StatusConditions.isFinished(pod))
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
        if (left.isEmpty()) {
            return Optional.of(StatusConditions.of(node, ConditionTypes.KEEPS_VOLUMES)
                    .filter(keeps -> "True".equals(keeps.getStatus()))
                    .map(keeps -> new DrainProgress(
                            "False", Reason.DRAINING, "drained by " + by.get() + ", " + keeps.getMessage()))
                    .orElse(new DrainProgress("True", Reason.DRAINED, "drained by " + by.get())));
        }
        String names = left.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        return Optional.of(new DrainProgress(
                "False", Reason.DRAINING, "drained by " + by.get() + ", replicas left " + left.size() + ": " + names));
    }

    static Optional<NodeCondition> condition(Node node) {
        return StatusConditions.of(node, ConditionTypes.DRAINED);
    }
}
