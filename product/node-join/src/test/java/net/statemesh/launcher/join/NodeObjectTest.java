// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeUse;
import org.junit.jupiter.api.Test;

class NodeObjectTest {
    private static final Map<String, String> LABELS = Map.of(Labels.NODE_KEY, "0xab");
    private static final Node JOINED = new NodeBuilder()
            .withNewMetadata()
            .withName("one")
            .withLabels(LABELS)
            .endMetadata()
            .withNewSpec()
            .endSpec()
            .build();

    @Test
    void leavingDrainsTheNodeAndReleasesItsKey() throws IOException {
        Node draining = patched(JOINED, NodeObject.draining(JOINED));
        assertThat(NodeUse.of(draining).stage()).isEqualTo(NodeUse.Stage.DRAINING);
        assertThat(NodeObject.whyNotDrained(draining)).isPresent();

        Node left = patched(draining, NodeObject.left(Instant.EPOCH));
        assertThat(left.getMetadata().getLabels()).doesNotContainKey(Labels.NODE_KEY);
    }

    private static Node patched(Node node, ObjectNode patch) throws IOException {
        JsonMapper json = new JsonMapper();
        JsonNode merged = json.readerForUpdating(json.valueToTree(node)).readValue(patch);
        Node result = json.treeToValue(merged, Node.class);
        result.getMetadata().getLabels().values().removeIf(Objects::isNull);
        result.getMetadata().getAnnotations().values().removeIf(Objects::isNull);
        return result;
    }
}
