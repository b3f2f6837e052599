// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.zone.exact.ExactPatch;
import net.statemesh.zone.plan.Conditions;

/**
 * A condition that the master sets on a node.
 *
 * @param status {@code True}, {@code False} or {@code Unknown}
 * @param reason one of {@link Reason}
 */
public record NodeMark(String type, String status, String reason, String message) {
    public NodeMark as(String other) {
        return new NodeMark(other, status, reason, message);
    }

    /**
     * Writes the condition if it differs, and keeps its transition time while the reason is unchanged. Fails with a
     * conflict if the node has changed.
     *
     * @return whether the reason changed
     */
    public boolean bringUpToDate(KubernetesClient client, Node node, Instant now) {
        Optional<NodeCondition> said =
                StatusConditions.of(node, type).filter(before -> reason.equals(before.getReason()));
        if (said.filter(before -> status.equals(before.getStatus()) && message.equals(before.getMessage()))
                .isEmpty()) {
            String since = said.map(NodeCondition::getLastTransitionTime).orElse(Conditions.timestamp(now));
            ExactPatch.status(client, node, Map.of("conditions", List.of(condition(since))));
        }
        return said.isEmpty();
    }

    /** Builds the condition with an RFC 3339 transition time. */
    NodeCondition condition(String now) {
        return new NodeConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastTransitionTime(now)
                .build();
    }
}
