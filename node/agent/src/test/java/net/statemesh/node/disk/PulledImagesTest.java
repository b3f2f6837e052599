// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.node.cri.ImageLayers;
import org.junit.jupiter.api.Test;

class PulledImagesTest {
    @Test
    void sharedLayerCountsOnceForEachProject() {
        var base = new ImageLayers.Layer("base", 1);
        var web = Set.of(base, new ImageLayers.Layer("web", 20));
        var model = Set.of(base, new ImageLayers.Layer("model", 300));
        List<Pod> pods = List.of(
                pod("shop", "a"), pod("shop", "b"), pod("shop", "web"), pod("shop", "pending"), pod("blog", "other"));

        assertThat(PulledImages.measure(pods, Map.of("a", model, "b", model, "web", web, "other", model)))
                .isEqualTo(Map.of("pending", 0L, "web", 21L, "a", 321L, "b", 321L, "other", 301L));
    }

    private static Pod pod(String project, String uid) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(project)
                .withUid(uid)
                .endMetadata()
                .build();
    }
}
