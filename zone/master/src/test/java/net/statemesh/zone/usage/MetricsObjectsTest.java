// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MetricsObjectsTest {
    private static final Pod POD =
            Serialization.unmarshal("metadata: {name: web, uid: u}\nspec: {containers: [{name: main}]}", Pod.class);

    private static Optional<ObjectNode> measure(String uid, String cpu) throws IOException {
        String summary =
                "{'pods': [{'podRef': {'uid': '%s'}, 'containers': [{'name': 'main', 'cpu': {'usageNanoCores': %s}, 'memory': {'workingSetBytes': 2048}}]}]}"
                        .formatted(uid, cpu);
        return MetricsObjects.ofPod(
                POD, json(summary), json("{'u': {'zone': {'sent': 3}, 'internet': {'sent': 4}}}"), Instant.EPOCH);
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    @Test
    void podHasUsageAndTraffic() throws IOException {
        ObjectNode metrics = measure("u", "5000000").orElseThrow();
        assertThat(metrics.at("/containers/0/usage")).isEqualTo(json("{'cpu': '5000000n', 'memory': '2Ki'}"));
        assertThat(metrics.at("/network/txBytes").asLong()).isEqualTo(7);
    }

    @Test
    void missingOrMalformedMeasurementIsNotZero() throws IOException {
        assertThat(measure("another", "1")).isEmpty();
        assertThat(measure("u", "null")).isEmpty();
        assertThat(measure("u", "'much'")).isEmpty();
    }
}
