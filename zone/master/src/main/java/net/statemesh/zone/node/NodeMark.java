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
 * What the master says about a node.
 *
 * @param type of the condition
 * @param status {@code True}, {@code False} or {@code Unknown}
 * @param reason one of {@link Reason}
 */
public record NodeMark(String type, String status, String reason, String message) {
    /** The same said under another type. */
    public NodeMark as(String other) {
        return new NodeMark(other, status, reason, message);
    }

    /**
     * Writes it unless the node says so already; the condition's time stays while its reason does. Fails with a conflict when the node has changed
     * since it was seen.
     *
     * @return whether the reason is news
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

    /** @param now RFC 3339 */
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
