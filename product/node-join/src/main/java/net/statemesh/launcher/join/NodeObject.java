// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeUse;

/** What joining and leaving read from a machine's Node, and the merge patches (RFC 7386) that they send it. Pure. */
final class NodeObject {
    private static final String LEAVER = "its operator, who leaves the zone";
    /** A node may not delete its Node, so it says this instead. */
    private static final String LEFT = "statemesh.net/left";

    private NodeObject() {}

    static ObjectNode draining(Node node) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        NodeUse use = NodeUse.ignoringPause(node);
        if (use.isOpen()) {
            patch.withObject("/spec").put("unschedulable", true);
            patch.withObject("/metadata/annotations").put(Annotations.CORDONED_BY, LEAVER);
        }
        if (use.drainedBy().isEmpty()) {
            patch.withObject("/metadata/annotations").put(Annotations.DRAINED_BY, LEAVER);
        }
        return patch;
    }

    static ObjectNode left(Instant when) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/labels").putNull(Labels.NODE_KEY);
        patch.withObject("/metadata/annotations")
                .put(LEFT, when.truncatedTo(ChronoUnit.SECONDS).toString());
        return patch;
    }

    static Optional<String> whyNotReady(Node node) {
        Optional<NodeCondition> ready = StatusConditions.of(node, StatusConditions.READY);
        return ready.filter(condition -> "True".equals(condition.getStatus())).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "not ready: " + ready.map(NodeCondition::getMessage).orElse("the kubelet has not reported"));
    }

    static Optional<String> whyNotDrained(Node node) {
        return switch (NodeUse.of(node).stage()) {
            case DRAINED -> Optional.empty();
            case OPEN, CORDONED -> Optional.of("another user cancelled the drain");
            case DRAINING ->
                Optional.of(StatusConditions.of(node, ConditionTypes.DRAINED)
                        .filter(condition -> Reason.DRAINING.equals(condition.getReason()))
                        .map(NodeCondition::getMessage)
                        .orElse("the zone's master has not begun to move replicas"));
        };
    }
}
