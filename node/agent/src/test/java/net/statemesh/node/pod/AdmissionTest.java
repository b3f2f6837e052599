// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionTest {
    private static final Map<String, Quantity> CAPACITY =
            Map.of("cpu", new Quantity("2"), "memory", new Quantity("1Gi"), "pods", new Quantity("3"));

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "cpu, 1500m, -",
                "cpu, 1501m, OutOfcpu",
                "memory, 1Gi, -",
                "memory, 1025Mi, OutOfmemory",
                "example.com/gpu, 1, OutOfexample.com/gpu",
                "example.com/gpu, 0, -"
            })
    void podRunsOnlyWhereItsRequestsHaveRoom(String resource, String amount, String reason) {
        List<Pod> others = List.of(pod(requesting("other", "cpu", "500m")));
        assertThat(Admission.capacityRefusal(pod(requesting("web", resource, amount)), others, CAPACITY)
                        .map(Refusal::reason))
                .isEqualTo(java.util.Optional.ofNullable(reason));
    }

    @Test
    void nodeHasANumberOfPodsAndNoMore() {
        Pod small = pod(new ContainerBuilder().withName("web").build());
        assertThat(Admission.capacityRefusal(small, List.of(small, small), CAPACITY))
                .isEmpty();
        assertThat(Admission.capacityRefusal(small, List.of(small, small, small), CAPACITY))
                .hasValueSatisfying(refusal -> {
                    assertThat(refusal.reason()).isEqualTo("OutOfpods");
                    assertThat(refusal.message()).contains("3 of 3 are in use");
                });
    }

    @Test
    void containersCountTogetherInitContainersByThemselvesAndOverheadAlways() {
        Container half = requesting("a", "cpu", "500m");
        PodSpec spec = new PodSpecBuilder()
                .withContainers(half, half)
                .withInitContainers(requesting("init", "cpu", "1500m"))
                .addToOverhead("cpu", new Quantity("500m"))
                .build();
        Pod pod = new PodBuilder().withSpec(spec).build();
        assertThat(Admission.capacityRefusal(pod, List.of(), CAPACITY)).isEmpty();
        assertThat(Admission.capacityRefusal(pod, List.of(pod(requesting("other", "cpu", "1m"))), CAPACITY))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "In, ssd, true",
        "In, hdd, false",
        "NotIn, hdd, true",
        "NotIn, ssd, false",
        "Exists, '', true",
        "DoesNotExist, '', false",
        "Gt, 1, false"
    })
    void nodeAffinityIsReadAsTheSchedulerReadsIt(String operator, String value, boolean allowed) {
        List<String> values = value.isEmpty() ? List.of() : List.of(value);
        assertThat(NodeSelection.allows(affinity("disk", operator, values), "node-1", Map.of("disk", "ssd")))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"Gt, 3, true", "Gt, 4, false", "Lt, 5, true", "Lt, 4, false"})
    void numbersOfLabelsAreCompared(String operator, String value, boolean allowed) {
        assertThat(NodeSelection.allows(affinity("gpus", operator, List.of(value)), "node-1", Map.of("gpus", "4")))
                .isEqualTo(allowed);
    }

    @Test
    void everyLabelOfTheNodeSelectorIsNeeded() {
        PodSpec spec = new PodSpecBuilder()
                .addToNodeSelector("disk", "ssd")
                .addToNodeSelector("zone", "a")
                .build();
        assertThat(NodeSelection.allows(spec, "node-1", Map.of("disk", "ssd"))).isFalse();
        assertThat(NodeSelection.allows(spec, "node-1", Map.of("disk", "ssd", "zone", "a", "more", "")))
                .isTrue();
    }

    private static PodSpec affinity(String key, String operator, List<String> values) {
        return new PodSpecBuilder()
                .withNewAffinity()
                .withNewNodeAffinity()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                .addNewNodeSelectorTerm()
                .addToMatchExpressions(new NodeSelectorRequirement(key, operator, values))
                .endNodeSelectorTerm()
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .endAffinity()
                .build();
    }

    private static Container requesting(String name, String resource, String amount) {
        return new ContainerBuilder()
                .withName(name)
                .withNewResources()
                .addToRequests(resource, new Quantity(amount))
                .endResources()
                .build();
    }

    private static Pod pod(Container container) {
        return new PodBuilder()
                .withNewSpec()
                .withContainers(container)
                .endSpec()
                .build();
    }
}
