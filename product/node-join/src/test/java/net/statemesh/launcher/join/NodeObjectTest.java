// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    void nameIsFreeForItsOwnerAndOnceHeHasLeft() throws IOException {
        NodeObject.requireFree(JOINED, Optional.of("0xab"));
        NodeObject.requireFree(patched(JOINED, NodeObject.left(Instant.EPOCH)), Optional.empty());
        Node withoutTower = new NodeBuilder()
                .withNewMetadata()
                .withName("one")
                .endMetadata()
                .build();
        assertThatThrownBy(() -> NodeObject.requireFree(JOINED, Optional.of("0xcd")))
                .hasMessageContaining("another machine");
        assertThatThrownBy(() -> NodeObject.requireFree(withoutTower, Optional.empty()))
                .hasMessageContaining("another machine");
    }

    @Test
    void joiningAgainTakesBackAllThatLeavingDid() throws IOException {
        Node draining = patched(JOINED, NodeObject.draining(JOINED));
        assertThat(NodeUse.of(draining).stage()).isEqualTo(NodeUse.Stage.DRAINING);
        assertThat(NodeObject.whyNotDrained(draining)).isPresent();
        Node left = patched(draining, NodeObject.left(Instant.EPOCH));
        assertThat(patched(left, NodeObject.joining(left, LABELS))).isEqualTo(JOINED);
    }

    @Test
    void cordonOfTheAdministratorOutlastsLeavingAndJoining() throws IOException {
        Node cordoned =
                JOINED.edit().editSpec().withUnschedulable(true).endSpec().build();
        Node draining = patched(cordoned, NodeObject.draining(cordoned));
        assertThat(patched(draining, NodeObject.joining(draining, LABELS))).isEqualTo(cordoned);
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
