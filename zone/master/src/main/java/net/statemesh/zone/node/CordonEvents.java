// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.api.model.Node;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeUse;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Records Events when a node is cordoned or uncordoned. The drain controller reports the uncordoning of a drained node.
 */
public final class CordonEvents {
    private final EventRecorder events;

    private CordonEvents(EventRecorder events) {
        this.events = events;
    }

    /** Registers the handler, which reports only later changes. */
    public static void register(ZoneCache cache, EventRecorder events) {
        cache.nodes().addEventHandler(ChangeHandler.comparing(new CordonEvents(events)::changed, gone -> {}));
    }

    private void changed(@Nullable Node before, Node node) {
        NodeUse use = NodeUse.of(node);
        if (before == null || NodeUse.of(before).isOpen() == use.isOpen()) {
            return;
        }
        if (!use.isOpen()) {
            String message =
                    "the node accepts no new replicas" + (use.cordonedBy().isEmpty() ? "" : ": " + use.cordonedBy());
            events.record(node, EventRecorder.NORMAL, Reason.CORDONED, message);
        } else if (!wasDrained(node)) {
            events.record(node, EventRecorder.NORMAL, Reason.UNCORDONED, "the node accepts new replicas again");
        }
    }

    /** Ignores an earlier drain whose cancellation was already reported. */
    private static boolean wasDrained(Node node) {
        return StatusConditions.of(node, ConditionTypes.DRAINED)
                .filter(drained -> !Reason.UNCORDONED.equals(drained.getReason()))
                .isPresent();
    }
}
