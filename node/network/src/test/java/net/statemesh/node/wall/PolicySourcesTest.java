// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.statemesh.datapath.changes.Delta;
import net.statemesh.datapath.policy.PodGroup;
import org.junit.jupiter.api.Test;

class PolicySourcesTest {
    private final PolicySources sources = new PolicySources();
    private final Map<String, EndpointSlice> slices = new HashMap<>();
    private final Map<String, Pod> local = new HashMap<>();

    @Test
    void oneNewPodAmongManyChangesOneGroup() {
        for (int i = 0; i < 1000; i++) {
            list("app-" + i, "10.32." + i / 250 + "." + i % 250);
        }
        update();
        assertThat(sources.takeChangedGroups().added()).hasSize(1000);
        long version = sources.version();

        update();
        assertThat(sources.version()).isEqualTo(version);

        list("new", "10.33.0.1");
        update();
        assertThat(sources.takeChangedGroups())
                .isEqualTo(new Delta<>(List.of(ZonePods.group(slices.get("new"))), List.of()));
        assertThat(sources.version()).isNotEqualTo(version);
    }

    @Test
    void anAddressOfThisNodeAlwaysBelongsToItsLocalPodAlone() {
        List<PodGroup> kernel = new ArrayList<>();
        Random random = new Random(1);
        for (int step = 0; step < 2000; step++) {
            String app = "app-" + random.nextInt(3);
            String address = "10.32.0." + random.nextInt(3);
            switch (random.nextInt(4)) {
                case 0 -> list(app, address);
                case 1 -> slices.remove(app);
                case 2 -> local.put(address, pod("local-" + app));
                default -> local.remove(address);
            }
            update();
            if (random.nextBoolean()) {
                Delta<PodGroup> delta = sources.takeChangedGroups();
                kernel.addAll(delta.added());
                delta.removed().forEach(gone -> assertThat(kernel.remove(gone)).isTrue());
                assertThat(kernel).as("step %d", step).containsExactlyInAnyOrderElementsOf(expected());
            }
        }
    }

    private List<PodGroup> expected() {
        List<PodGroup> groups = new ArrayList<>();
        slices.values().forEach(slice -> groups.add(ZonePods.without(local.keySet(), ZonePods.group(slice))));
        local.forEach((address, pod) -> groups.add(ZonePods.group(pod, address)));
        return groups;
    }

    private void update() {
        sources.update(() -> List.copyOf(slices.values()), List::of, List::of, local);
    }

    private void list(String app, String address) {
        slices.put(
                app,
                new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withNamespace("team")
                        .withName(app)
                        .withLabels(Map.of("app", app, "endpointslice.kubernetes.io/managed-by", "pod-groups"))
                        .endMetadata()
                        .addNewEndpoint()
                        .withAddresses(address)
                        .endEndpoint()
                        .build());
    }

    private static Pod pod(String app) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .addToLabels("app", app)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build();
    }
}
