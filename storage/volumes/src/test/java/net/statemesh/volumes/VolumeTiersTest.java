// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.storage.catalog.Question;
import org.junit.jupiter.api.Test;

class VolumeTiersTest extends VolumeFixture {
    @Test
    void replicaMovesWhenTheProjectChangesItsTier() {
        List.of(node("node-1").build(), node("node-2").build(), unvouched("node-3", "alice"))
                .forEach(node -> client.resource(node).create());
        client.resource(claim("data", "320Mi").build()).create();
        awaitReplicasOn("node-1", "node-2");

        client.resource("""
        {"apiVersion": "statemesh.net/v1alpha1", "kind": "Project", "metadata": {"name": "default"},
         "spec": {"minimumTrust": "measured"}}
        """).create();
        client.nodes()
                .withName("node-2")
                .edit(node -> node.edit()
                        .editMetadata()
                        .addToLabels(TrustTier.LABEL, "probation")
                        .endMetadata()
                        .build());
        awaitReplicasOn("node-1", "node-3");

        client.nodes()
                .withName("node-2")
                .edit(node -> node.edit()
                        .editMetadata()
                        .removeFromLabels(TrustTier.LABEL)
                        .endMetadata()
                        .build());
        client.resources(Project.class)
                .withName("default")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"minimumTrust\":\"vouched\"}}");
        awaitReplicasOn("node-1", "node-2");
    }

    @Test
    void relatedNodesAreOneFailureDomain() {
        Map<String, Question.Standing> standings = Standings.of(
                List.of(unvouched("x", "alice"), unvouched("y", "alice"), unvouched("z", "bob")), Instant.EPOCH);
        assertThat(new TreeMap<>(standings).values())
                .map(Question.Standing::operator)
                .containsExactly("x", "x", "z");
    }

    @Test
    void expiredStandingProvesNoDisk() {
        Instant expiry = Instant.ofEpochSecond(60);
        Node node = unvouched("x", "alice");
        node.getMetadata()
                .getAnnotations()
                .put(
                        NodeStanding.ANNOTATION,
                        NodeStanding.of(node).expiringAt(expiry).text());
        assertThat(Standings.of(List.of(node), expiry.minusSeconds(1)).get("x").provenBytes())
                .isPositive();
        assertThat(Standings.of(List.of(node), expiry).get("x").provenBytes()).isZero();
    }

    private void awaitReplicasOn(String... nodes) {
        eventually().untilAsserted(() -> {
            VolumeStatus status =
                    client.resources(Volume.class).list().getItems().getFirst().getStatus();
            assertThat(status.copies()).map(VolumeStatus.Copy::node).containsExactly(nodes);
            assertThat(status.phase()).isEqualTo(VolumeStatus.Phase.HEALTHY);
        });
    }

    private static NodeBuilder node(String name) {
        return new NodeBuilder().withNewMetadata().withName(name).endMetadata();
    }

    private static Node unvouched(String name, String owner) {
        NodeStanding standing = new NodeStanding(new NodeStanding.Capacity(1, 1, 1L << 30, 1), "", 1, 1, 0, List.of());
        return node(name)
                .editMetadata()
                .addToLabels(TrustTier.LABEL, "measured")
                .addToLabels(TrustTier.OWNER_LABEL, owner)
                .addToAnnotations(NodeStanding.ANNOTATION, standing.text())
                .endMetadata()
                .withNewSpec()
                .addNewTaint()
                .withKey(TrustTier.TAINT)
                .withEffect("NoSchedule")
                .endTaint()
                .endSpec()
                .build();
    }
}
