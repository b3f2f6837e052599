// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.plan.node.LeaseWatch;

/**
 * Computes the node conditions that follow from a Lease's age, so that only the master measures time. Each method
 * returns no conditions if the node already has them.
 */
final class LeaseMarks {
    static final String RENEWS = "the node renews its lease again";

    private LeaseMarks() {}

    /** Applies only to StateMesh's agent. Kubernetes itself resets {@code Ready} for kubelets. */
    static List<NodeMark> silent(Node node) {
        return NodeAgent.runs(node) && has(node, StatusConditions.READY, Condition.TRUE)
                ? List.of(new NodeMark(
                        StatusConditions.READY,
                        Condition.UNKNOWN,
                        Reason.NODE_SILENT,
                        "the node has not renewed its lease for " + LeaseWatch.SILENT_AFTER.toSeconds() + " s"))
                : List.of();
    }

    /** A dead node is not also marked lost, because its replicas are already replaced. */
    static List<NodeMark> lost(Node node) {
        List<NodeMark> marks = new ArrayList<>(silent(node));
        NodeLife life = NodeLife.of(node);
        if (life != NodeLife.LOST && life != NodeLife.DEAD) {
            marks.add(new NodeMark(
                    ConditionTypes.LOST,
                    Condition.TRUE,
                    Reason.NODE_LOST,
                    "the node has not renewed its lease for " + LeaseWatch.LOST_AFTER.toSeconds()
                            + " s: its replicas are replaced"));
        }
        return marks;
    }

    /** Reverts the master's conditions, which an agent that writes only changes would leave. */
    static List<NodeMark> reporting(Node node) {
        List<NodeMark> marks = new ArrayList<>();
        boolean silenced = StatusConditions.of(node, StatusConditions.READY)
                .filter(ready -> Reason.NODE_SILENT.equals(ready.getReason()))
                .isPresent();
        if (silenced && has(node, StatusConditions.READY, Condition.UNKNOWN)) {
            marks.add(new NodeMark(StatusConditions.READY, Condition.TRUE, Reason.NODE_REPORTS, RENEWS));
        }
        if (has(node, ConditionTypes.LOST, Condition.TRUE)) {
            marks.add(new NodeMark(ConditionTypes.LOST, Condition.FALSE, Reason.NODE_REPORTS, RENEWS));
        }
        return marks;
    }

    private static boolean has(Node node, String type, String status) {
        return StatusConditions.of(node, type)
                .map(NodeCondition::getStatus)
                .filter(status::equals)
                .isPresent();
    }
}
