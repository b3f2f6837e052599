// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import net.statemesh.block.catalog.Dependence;
import net.statemesh.storage.catalog.View;

/**
 * Keeps a Node condition that says whether volumes depend on the node. A missing one means that none do. A drain waits
 * while it is true.
 */
record NodeMarks(ZoneObjects objects, Clock clock) {
    private static final String FREE = "no volume depends on this node";

    void write(View zone) {
        if (zone.voters().isEmpty()) {
            return; // the voters are changing
        }
        Dependence dependence = new Dependence(zone.hosts(), zone.volumes(), zone.voters());
        for (Node node : objects.nodes()) {
            Optional<String> why = dependence.on(node.getMetadata().getName());
            if (!why.orElse(FREE)
                    .equals(StatusConditions.of(node, ConditionTypes.KEEPS_VOLUMES)
                            .map(NodeCondition::getMessage)
                            .orElse(FREE))) {
                Map<String, String> condition = Map.of(
                        "type",
                        ConditionTypes.KEEPS_VOLUMES,
                        "status",
                        why.isPresent() ? "True" : "False",
                        "message",
                        why.orElse(FREE),
                        "lastTransitionTime",
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
                objects.client
                        .resource(node)
                        .subresource("status")
                        .patch(
                                PatchContext.of(PatchType.STRATEGIC_MERGE),
                                objects.client
                                        .getKubernetesSerialization()
                                        .asJson(Map.of("status", Map.of("conditions", List.of(condition)))));
            }
        }
    }
}
