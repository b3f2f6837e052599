// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.Map;
import java.util.function.UnaryOperator;
import net.statemesh.api.Annotations;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;

/**
 * A node's cordon and drain state. It is independent of {@link NodeLife}: replicas on a cordoned node still get
 * requests.
 *
 * <pre>
 * spec.unschedulable   drained-by     Drained
 * not true             any            any       OPEN       annotations left by kubectl uncordon are ignored
 * true                 none, empty    any       CORDONED
 * true                 set            not True  DRAINING
 * true                 set            True      DRAINED
 * </pre>
 *
 * <p>The condition {@code Paused} also drains a node.
 *
 * @param cordonedBy who cordoned the node and why, for display; empty if it is unknown or the node is open
 * @param drainedBy who requested the drain, for display; empty if there is no drain
 */
public record NodeUse(Stage stage, String cordonedBy, String drainedBy) {
    public enum Stage {
        /** The node accepts new replicas. */
        OPEN,
        /** The node accepts no new replicas, and running ones stay. */
        CORDONED,
        /** Replicas are being moved away. */
        DRAINING,
        /** No replica is left, and none is scheduled until the node is uncordoned. */
        DRAINED
    }

    private static final String PAUSER = "its operator, for maintenance";
    private static final NodeUse OPEN = new NodeUse(Stage.OPEN, "", "");

    public static NodeUse of(Node node) {
        return ignoringPause(node)
                .withPause(type -> StatusConditions.of(node, type)
                        .map(NodeCondition::getStatus)
                        .orElse(""));
    }

    public static NodeUse of(JsonNode json) {
        return ignoringPause(json).withPause(type -> NodeLife.status(json, type));
    }

    private NodeUse withPause(UnaryOperator<String> status) {
        return drainedBy.isEmpty() && Condition.TRUE.equals(status.apply(ConditionTypes.PAUSED))
                ? closed(isOpen() ? PAUSER : cordonedBy, PAUSER, status.apply(ConditionTypes.DRAINED))
                : this;
    }

    /** Use this to decide on a cordon or a drain, which must outlast a pause. */
    public static NodeUse ignoringPause(Node node) {
        if (node.getSpec() == null || !Boolean.TRUE.equals(node.getSpec().getUnschedulable())) {
            return OPEN;
        }
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations == null
                ? closed("", "", "")
                : closed(
                        annotations.getOrDefault(Annotations.CORDONED_BY, ""),
                        annotations.getOrDefault(Annotations.DRAINED_BY, ""),
                        StatusConditions.of(node, ConditionTypes.DRAINED)
                                .map(NodeCondition::getStatus)
                                .orElse(""));
    }

    public static NodeUse ignoringPause(JsonNode node) {
        if (!node.at("/spec/unschedulable").asBoolean()) {
            return OPEN;
        }
        JsonNode annotations = node.at("/metadata/annotations");
        return closed(
                annotations.path(Annotations.CORDONED_BY).asText(""),
                annotations.path(Annotations.DRAINED_BY).asText(""),
                NodeLife.status(node, ConditionTypes.DRAINED));
    }

    private static NodeUse closed(String cordonedBy, String drainedBy, String drained) {
        Stage stage =
                drainedBy.isEmpty() ? Stage.CORDONED : drained.equals(Condition.TRUE) ? Stage.DRAINED : Stage.DRAINING;
        return new NodeUse(stage, cordonedBy, drainedBy);
    }

    public boolean isOpen() {
        return stage == Stage.OPEN;
    }
}
