// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.Optional;

/** Reads the conditions of nodes and pods, tolerating a missing status. */
public final class StatusConditions {
    public static final String READY = "Ready";

    private static final String CONTAINERS_READY = "ContainersReady";

    private StatusConditions() {}

    public static Optional<NodeCondition> of(Node node, String type) {
        return node.getStatus() == null
                ? Optional.empty()
                : node.getStatus().getConditions().stream()
                        .filter(condition -> type.equals(condition.getType()))
                        .findFirst();
    }

    public static Optional<PodCondition> of(Pod pod, String type) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> type.equals(condition.getType()))
                        .findFirst();
    }

    public static boolean isDead(Node node) {
        return has(of(node, ConditionTypes.ALIVE).map(NodeCondition::getStatus), Condition.FALSE);
    }

    /**
     * Whether the pod's node reports it as ready. Kubernetes clears {@code Ready} when the node is silent, although the
     * pod may still serve. Only the node writes {@code ContainersReady}, which is equivalent for a pod without
     * readiness gates.
     */
    public static boolean isReady(Pod pod) {
        boolean gated =
                pod.getSpec() != null && !pod.getSpec().getReadinessGates().isEmpty();
        return has(of(pod, READY).map(PodCondition::getStatus), Condition.TRUE)
                || (!gated && has(of(pod, CONTAINERS_READY).map(PodCondition::getStatus), Condition.TRUE));
    }

    /** Whether the pod has succeeded or failed. */
    public static boolean isFinished(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Failed".equals(phase) || "Succeeded".equals(phase);
    }

    private static boolean has(Optional<String> status, String wanted) {
        return status.filter(wanted::equals).isPresent();
    }
}
