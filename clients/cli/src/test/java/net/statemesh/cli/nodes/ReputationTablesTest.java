// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReputationTablesTest {
    private static final NodeStanding.Capacity OFFER = new NodeStanding.Capacity(8000, 8L << 30, 0, 0);
    private static final NodeStanding.Capacity PROOF = new NodeStanding.Capacity(1500, 8L << 30, 0, 0);

    private final ObjectNode node = Json.object();

    @BeforeEach
    void describeNode() {
        node.withObject("/metadata")
                .put("name", "n1")
                .withArray("managedFields")
                .addObject()
                .putObject("fieldsV1")
                .putObject("f:spec");
        node.withObject("/status/allocatable").put("cpu", "8").put("memory", "8Gi");
    }

    @Test
    void aNodeThatWasNeverObservedShowsNoRates() {
        assertThat(row()).isEqualTo("n1 vouched 8 CPU, 8.0 GiB - - -");
        assertThat(ReputationTables.failure(NodeReputation.of(node))).isEmpty();
    }

    @Test
    void aNewNodeSaysWhatItWaitsFor() {
        node.withObject("/metadata/labels").put(TrustTier.LABEL, "probation");
        assertThat(ReputationTables.failure(NodeReputation.of(node)).orElseThrow())
                .startsWith("n1 earns nothing before its first challenge");
    }

    @Test
    void aFailingNodeShowsItsProofAndAReasonWithoutAddresses() {
        NodeStanding.Result failed = new NodeStanding.Result(60, false, OFFER, PROOF, "10.0.0.7 is slow\n");
        node.withObject("/metadata/labels").put(TrustTier.LABEL, "probation");
        node.withObject("/metadata/annotations")
                .put(
                        NodeStanding.ANNOTATION,
                        new NodeStanding(PROOF, failed.message(), 0.99999, 0.5, 0, List.of(failed, failed)).text());
        NodeReputation reputation = NodeReputation.of(node);

        assertThat(row()).isEqualTo("n1 probation,failing 8 CPU, 8.0 GiB 1500m CPU, 8.0 GiB 99.99% 50.00%");
        assertThat(ReputationTables.failure(reputation))
                .contains("n1 is failing, so its earnings are withheld: [address] is slow?");
        assertThat(ReputationTables.challenges(reputation).getLast()).contains("00:01:00Z", "Failed", "[address]");
        assertThat(reputation.brief().challenges()).hasSize(1);
        assertThat(Json.tolerant().convertValue(Json.tree(reputation), NodeReputation.class))
                .isEqualTo(reputation);
    }

    private String row() {
        return ReputationTables.NODES
                .table(List.of(NodeReputation.of(node)), false)
                .getLast()
                .replaceAll(" +", " ");
    }
}
