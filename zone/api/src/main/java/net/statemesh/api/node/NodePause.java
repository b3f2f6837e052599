// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.time.Instant;
import java.util.Optional;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;

/** Reads the conditions with which the master records a maintenance pause. */
public final class NodePause {
    private NodePause() {}

    public static boolean isPaused(Node node) {
        return holding(node, ConditionTypes.PAUSED).isPresent();
    }

    /** Returns the start of this week's excused pause. */
    public static Optional<Instant> excusedSince(Node node) {
        return holding(node, ConditionTypes.PAUSE_EXCUSED)
                .map(NodeCondition::getLastTransitionTime)
                .map(Instant::parse);
    }

    private static Optional<NodeCondition> holding(Node node, String type) {
        return StatusConditions.of(node, type).filter(condition -> Condition.TRUE.equals(condition.getStatus()));
    }
}
