// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.RelatedNodes;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.catalog.Question;

/** Describes Nodes for replica placement. Pure. */
final class Standings {
    private Standings() {}

    static Map<String, Question.Standing> of(List<Node> nodes, Instant now) {
        Map<String, String> related = RelatedNodes.domains(nodes);
        Map<String, String> operators = new HashMap<>();
        for (Node node : nodes) {
            String name = node.getMetadata().getName();
            operators.put(name, node.getMetadata().getLabels().getOrDefault(Labels.OPERATOR, name));
        }
        Map<String, Question.Standing> standings = new HashMap<>();
        for (Node node : nodes) {
            String name = node.getMetadata().getName();
            // Related nodes all count under the operator of the first one.
            String operator = operators.getOrDefault(related.getOrDefault(name, name), name);
            Host.Tier tier = tier(TrustTier.of(node));
            long provenBytes = tier == Host.Tier.VOUCHED ? 0 : provenBytes(NodeStanding.of(node), now);
            standings.put(name, new Question.Standing(operator, use(node), tier, provenBytes));
        }
        return standings;
    }

    private static long provenBytes(NodeStanding standing, Instant now) {
        return standing.hasExpired(now) ? 0 : standing.proven().diskBytes();
    }

    static Host.Tier tier(TrustTier tier) {
        return switch (tier) {
            case PROBATION -> Host.Tier.PROBATION;
            case MEASURED -> Host.Tier.MEASURED;
            case VOUCHED -> Host.Tier.VOUCHED;
        };
    }

    private static Host.Use use(Node node) {
        Seat.State seat = StatusConditions.of(node, ConditionTypes.ELECTED)
                .flatMap(elected -> Seat.State.ofReason(elected.getReason()))
                .orElse(Seat.State.NO_ELECTIONS);
        NodeUse wanted = NodeUse.of(node);
        if (seat.isExpelled() || wanted.stage() == NodeUse.Stage.DRAINING || wanted.stage() == NodeUse.Stage.DRAINED) {
            return Host.Use.LEAVING;
        }
        boolean isTainted = node.getSpec() != null
                && node.getSpec().getTaints().stream()
                        .filter(taint -> !TrustTier.TAINT.equals(taint.getKey()))
                        .anyMatch(taint -> !"PreferNoSchedule".equals(taint.getEffect()));
        return seat.takesWork() && wanted.isOpen() && !isTainted ? Host.Use.OPEN : Host.Use.CLOSED;
    }
}
