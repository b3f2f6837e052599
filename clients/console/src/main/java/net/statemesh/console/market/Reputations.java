// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.machine.Json;
import net.statemesh.payments.PaymentErrors;

/** The reputation of the nodes that have joined with a node key. The other nodes of an existing cluster stay private. */
final class Reputations {
    private static final int MAX_LISTED = 1000;
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private final Recent reading;

    Reputations(Market.Sources sources) {
        reading = new Recent(MAX_AGE, () -> read(sources));
    }

    JsonNode all() {
        return reading.get().path("list");
    }

    JsonNode of(String name) {
        JsonNode node = reading.get().path("byName").path(name);
        if (node.isMissingNode()) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The zone publishes no reputation for a node of that name.",
                    "statemesh node reputation");
        }
        return node;
    }

    private static JsonNode read(Market.Sources sources) {
        List<NodeReputation> nodes = sources.read("/api/v1/nodes").stream()
                .flatMap(list -> list.path("items").valueStream())
                .filter(node -> node.at("/metadata/labels").has(Labels.NODE_KEY))
                .map(NodeReputation::of)
                .sorted(Comparator.comparing(NodeReputation::name))
                .toList();
        ObjectNode result = Json.object();
        ObjectNode byName = result.putObject("byName");
        nodes.forEach(node -> byName.set(node.name(), Json.tree(node)));
        result.putObject("list")
                .put("total", nodes.size())
                .set(
                        "nodes",
                        Json.tree(nodes.stream()
                                .limit(MAX_LISTED)
                                .map(NodeReputation::brief)
                                .toList()));
        return result;
    }
}
