// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;

/** Finds the Nodes of towers. The commands about towers need only the chain, so an unavailable API is not an error. */
final class TowerNodes {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private TowerNodes() {}

    /** Returns the nodes that the user can read, by their node keys in lower case. */
    static Map<String, NodeReputation> read(Session session) {
        boolean isNode = OperatorMachine.THIS.isEnrolled(session);
        try (ApiClient usual = isNode ? OperatorMachine.THIS.api() : session.api();
                ApiClient api = new ApiClient(usual.who(), TIMEOUT)) {
            List<JsonNode> nodes = isNode ? List.of(OperatorMachine.THIS.node(api)) : api.list(ApiPaths.nodes());
            return nodes.stream()
                    .collect(Collectors.toMap(
                            node -> node.at("/metadata/labels")
                                    .path(Labels.NODE_KEY)
                                    .asText()
                                    .toLowerCase(Locale.ROOT),
                            NodeReputation::of,
                            (first, _) -> first));
        } catch (StateMeshException _) {
            return Map.of();
        }
    }
}
