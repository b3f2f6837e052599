// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.api.SystemNames;
import net.statemesh.zone.install.ZoneManifests;
import org.junit.jupiter.api.Test;

class ZoneCacheTest {
    @Test
    void nodesThatReportNothingEnforcePoliciesOnlyInADedicatedCluster() {
        try (FilledCache filled = new FilledCache()) {
            ZoneCache cache = filled.cache();
            FilledCache.put(cache.nodes(), node("enforcing", Map.of(Annotations.WALLS, "true")));
            FilledCache.put(cache.nodes(), node("failing", Map.of(Annotations.WALLS, "false")));
            FilledCache.put(cache.nodes(), node("kubelet", Map.of()));
            assertThat(cache.nodesWithoutPolicyEnforcement())
                    .map(node -> node.getMetadata().getName())
                    .containsExactlyInAnyOrder("failing", "kubelet");

            FilledCache.put(
                    cache.namespaces(),
                    new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(SystemNames.NAMESPACE)
                            .addToAnnotations(Annotations.ENGINE, ZoneManifests.DEDICATED_ENGINE)
                            .endMetadata()
                            .build());

            assertThat(cache.nodesWithoutPolicyEnforcement())
                    .map(node -> node.getMetadata().getName())
                    .containsExactly("failing");
        }
    }

    private static Node node(String name, Map<String, String> annotations) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }
}
