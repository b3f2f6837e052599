// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.Node;
import net.statemesh.api.node.NodeStanding.Capacity;

/** One node's part in a {@link Round}. */
record Challenge(Node node, Capacity asked) {
    /** How a challenge ended. */
    enum End {
        /** The node proved something, or failed to. */
        JUDGED,
        /** The node gives a cause for which it may not be responsible. The zone cannot verify it. */
        EXCUSED,
        /** The zone itself failed. */
        VOID
    }

    record Report(End end, Capacity proved, double slowness, String message) {
        static Report without(End end, String message) {
            return new Report(end, Capacity.NONE, 1, message);
        }
    }

    String name() {
        return node.getMetadata().getName();
    }
}
