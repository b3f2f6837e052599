// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeViewTest {
    private static final String STALE = """
            "annotations":{"statemesh.net/cordoned-by":"alice","statemesh.net/drained-by":"alice"}""";

    @ParameterizedTest
    @CsvSource({
        "Ready,    Ready,    Ready=True",
        "Ready,    Ready,    Ready=True Alive=Unknown",
        "NotReady, NotReady, Ready=False",
        "NotReady, Dead,     Ready=True Alive=False",
        "Unknown,  Silent,   Ready=Unknown",
        "Unknown,  Silent,   ''",
        "Unknown,  Lost,     Ready=Unknown Lost=True",
    })
    void statusIsOneWordAndLifeSaysMore(String status, String life, String conditions) throws Exception {
        NodeView node = node("", "", conditions);
        assertThat(node.status()).isEqualTo(status);
        assertThat(node.document().path("status").asText()).isEqualTo(status);
        assertThat(node.document().path("life").asText()).isEqualTo(life);
        assertThat(node.document().path("use").asText()).isEqualTo("Open");
    }

    /** Kubernetes says Unknown of it 40 s later, and knows less. */
    @Test
    void aDeadNodeStaysNotReadyWhateverKubernetesSays() throws Exception {
        NodeView node = node("", "", "Ready=Unknown Alive=False");
        assertThat(node.status()).isEqualTo("NotReady");
        assertThat(NodeInfo.lifeAndUse(node))
                .containsExactly("  dead       no other node can reach it; its replicas are replaced");
    }

    @Test
    void whoCordonedOrDrainedANodeIsSaidWhileThatHolds() throws Exception {
        NodeView drained = node(STALE, "\"unschedulable\":true", "Ready=True Drained=True");
        assertThat(drained.status()).isEqualTo("Ready,cordoned");
        assertThat(NodeInfo.lifeAndUse(drained)).containsExactly("  cordoned   alice", "  drained    alice");
        assertThat(drained.document().path("drainedBy").asText()).isEqualTo("alice");

        NodeView open = node(STALE, "", "Ready=True Drained=False");
        assertThat(open.status()).isEqualTo("Ready");
        assertThat(NodeInfo.lifeAndUse(open)).isEmpty();
        assertThat(open.document().has("cordonedBy")).isFalse();
        assertThat(open.document().has("drainedBy")).isFalse();
    }

    @Test
    void cordoningDoesNotBeginAnEarlierDrainAgain() throws Exception {
        assertThat(Cordon.patch(node(STALE, "", "Ready=True"), "bob").toString())
                .contains("\"statemesh.net/cordoned-by\":\"bob\"", "\"statemesh.net/drained-by\":null");
    }

    /** @param conditions as in {@code Ready=True Alive=False} */
    private static NodeView node(String metadata, String spec, String conditions) throws Exception {
        StringBuilder list = new StringBuilder();
        for (String condition : conditions.isEmpty() ? new String[0] : conditions.split(" ", -1)) {
            String[] parts = condition.split("=", -1);
            list.append(list.isEmpty() ? "" : ",")
                    .append("{\"type\":\"%s\",\"status\":\"%s\"}".formatted(parts[0], parts[1]));
        }
        return NodeView.of(new ObjectMapper()
                .readTree("{\"metadata\":{\"name\":\"node-1\"%s%s},\"spec\":{%s},\"status\":{\"conditions\":[%s]}}"
                        .formatted(metadata.isEmpty() ? "" : ",", metadata, spec, list)));
    }
}
