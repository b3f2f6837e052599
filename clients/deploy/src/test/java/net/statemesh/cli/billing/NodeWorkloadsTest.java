// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class NodeWorkloadsTest {
    private static JsonNode pod(String project, String phase) {
        return Json.treeOrMissing("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "%s", "name": "a"}, "status": {"phase": "%s"},
                 "spec": {"containers": [{"name": "a", "image": "web\\u001b", "resources": {"limits": {"cpu": "2"}}}]}}
                """.formatted(project, phase));
    }

    @Test
    void runningPodsOfOtherProjectsEarnTheOfferLessTheFee() {
        ObjectNode node = Json.object();
        node.withObject("/metadata/labels").put(Labels.NODE_PROJECT, "own");
        node.withObject("/metadata/annotations").put(Prices.ANNOTATION, "cpu=0.002");
        PriceList prices = new PriceList(Prices.parse("cap", "cpu=0.004 memory=0"), 1000, 3600);

        NodeWorkloads work = NodeWorkloads.of(
                node,
                List.of(pod("shop", "Running"), pod("own", "Running"), pod("new", "Pending"), pod("old", "Succeeded")),
                Optional.of(prices));

        assertThat(work.pods()).extracting(NodeWorkloads.Entry::project).containsExactly("new", "own", "shop");
        assertThat(work.pods().getLast().images()).containsExactly("web?");
        assertThat(work.hourlyMicros()).isEqualTo(3600);
    }
}
