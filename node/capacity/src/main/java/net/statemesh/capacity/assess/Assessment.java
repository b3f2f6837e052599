// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.Node;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;

/** What the assessor records on a Node. */
record Assessment(TrustTier tier, NodeStanding standing) {
    static final Assessment NEW = new Assessment(TrustTier.PROBATION, NodeStanding.NEW);

    static Assessment of(Node node) {
        return new Assessment(TrustTier.of(node), NodeStanding.of(node));
    }

    Assessment with(NodeStanding changed) {
        return new Assessment(tier, changed);
    }
}
