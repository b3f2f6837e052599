// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.function.UnaryOperator;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import org.jspecify.annotations.Nullable;

/**
 * A node's liveness, derived from its conditions. The first matching row applies:
 *
 * <pre>
 * Alive=False     DEAD       set by the master, from the health protocol
 * Lost=True       LOST       set by the master, from the node's Lease
 * Ready=True      READY      set by the node, or by the control plane while it is silent
 * Ready=False     NOT_READY
 * otherwise       SILENT
 * </pre>
 *
 * <p>{@code Alive=Unknown} alone changes nothing, because missing heartbeats do not prove that the node is down.
 */
public enum NodeLife {
    /** It can run replicas. */
    READY,
    /** It reports that it cannot run new replicas. */
    NOT_READY,
    /** It does not report, but its replicas may still be serving. */
    SILENT,
    /** It has been silent for so long that its replicas are terminated and replaced. */
    LOST,
    /**
     * Neither the master nor the nodes that probed it can reach it. Its replicas get no requests and are replaced;
     * those not yet replaced resume if it returns.
     */
    DEAD,
    /** The Node object no longer exists. */
    GONE;

    /** Returns {@link #GONE} for null. */
    public static NodeLife of(@Nullable Node node) {
        return node == null ? GONE : of(type -> status(node, type));
    }

    public static NodeLife of(JsonNode node) {
        return of(type -> status(node, type));
    }

    /**
     * Returns false while {@code Alive} is {@code Unknown}, which means that heartbeats are missing. Returns true
     * otherwise, even for a node that is dead or never sent any.
     */
    public static boolean isHeard(Node node) {
        return !Condition.UNKNOWN.equals(status(node, ConditionTypes.ALIVE));
    }

    /** Whether the node reports its own status. */
    public boolean reports() {
        return this == READY || this == NOT_READY;
    }

    private static NodeLife of(UnaryOperator<String> status) {
        if (status.apply(ConditionTypes.ALIVE).equals(Condition.FALSE)) {
            return DEAD;
        }
        if (status.apply(ConditionTypes.LOST).equals(Condition.TRUE)) {
            return LOST;
        }
        return switch (status.apply(StatusConditions.READY)) {
            case Condition.TRUE -> READY;
            case Condition.FALSE -> NOT_READY;
            default -> SILENT;
        };
    }

    /** Returns an empty string for a missing condition. Avoids streams, because this is a hot path during an outage. */
    private static String status(Node node, String type) {
        if (node.getStatus() != null) {
            for (NodeCondition condition : node.getStatus().getConditions()) {
                if (type.equals(condition.getType())) {
                    return String.valueOf(condition.getStatus());
                }
            }
        }
        return "";
    }

    static String status(JsonNode node, String type) {
        for (JsonNode condition : node.at("/status/conditions")) {
            if (type.equals(condition.path("type").asText())) {
                return condition.path("status").asText();
            }
        }
        return "";
    }
}
