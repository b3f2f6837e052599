// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.TrustTier;
import net.statemesh.metering.evidence.Finding;

/**
 * What decides whether a node earns, and whether it owes credits.
 *
 * @param finding the state of its challenges; empty for an invited node
 * @param failed whether the zone has declared it dead or lost
 * @param announced whether it is drained or paused
 */
public record NodeConduct(
        TrustTier tier, boolean serves, Optional<Finding.Kind> finding, boolean failed, boolean announced) {
    static final NodeConduct INVITED = new NodeConduct(TrustTier.VOUCHED, true, Optional.empty(), false, false);

    static NodeConduct of(Node node) {
        NodeLife life = NodeLife.of(node);
        return new NodeConduct(
                TrustTier.of(node),
                NodeStanding.serves(node),
                findingOf(node),
                life == NodeLife.DEAD || life == NodeLife.LOST,
                !NodeUse.of(node).drainedBy().isEmpty());
    }

    private static Optional<Finding.Kind> findingOf(Node node) {
        if (TrustTier.of(node) == TrustTier.VOUCHED) {
            Map<String, String> labels = node.getMetadata().getLabels();
            boolean hasApplied = labels.containsKey(TrustTier.LABEL) || labels.containsKey(TrustTier.OWNER_LABEL);
            return hasApplied ? Optional.of(Finding.Kind.VOUCHED) : Optional.empty();
        }
        NodeStanding standing = NodeStanding.of(node);
        if (standing.failing()) {
            return Optional.of(Finding.Kind.FAILING);
        }
        boolean passed = !standing.failedLatestChallenge();
        return Optional.of(passed ? Finding.Kind.PASSING : Finding.Kind.DOUBTED);
    }
}
