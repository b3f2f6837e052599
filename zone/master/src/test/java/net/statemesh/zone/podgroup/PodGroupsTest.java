// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.podgroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.zone.TestZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodGroupsTest {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    @Test
    @Tag("slow")
    void slicesFollowPodsAndLeftoversAreRemoved(@TempDir Path folder) {
        try (TestZone zone = TestZone.start(folder)) {
            // The embedded API server of release 5662684c named its slices like this.
            EndpointSlice leftover =
                    PodGroupSlices.of("default", List.of(pod(9, "gone"))).getFirst();
            leftover.getMetadata().setName("pods-0123456789abcdef");
            zone.admin().resource(leftover).create();
            for (Pod pod : List.of(pod(2, "web"), pod(3, "web"))) {
                zone.admin().resource(pod).create();
                String status = "{\"status\":{\"podIP\":\"" + pod.getStatus().getPodIP() + "\"}}";
                zone.admin().resource(pod).subresource("status").patch(MERGE, status);
            }
            awaitGroups(zone, "web [10.32.32.2, 10.32.32.3]");

            zone.admin().resource(pod(3, "web")).patch(MERGE, "{\"metadata\":{\"labels\":{\"app\":\"db\"}}}");
            awaitGroups(zone, "web [10.32.32.2]", "db [10.32.32.3]");

            zone.admin().resource(pod(2, "web")).withGracePeriod(0).delete();
            awaitGroups(zone, "db [10.32.32.3]");

            zone.admin()
                    .resource(
                            PodGroupSlices.of("default", List.of(pod(3, "db"))).getFirst())
                    .delete();
            awaitGroups(zone, "db [10.32.32.3]");
        }
    }

    @Test
    void aLargeGroupIsSplitAndANewPodChangesOneSlice() {
        List<Pod> pods = IntStream.range(0, 2500).mapToObj(i -> pod(i, "web")).toList();
        List<EndpointSlice> before = PodGroupSlices.of("default", pods.subList(1, pods.size()));
        List<EndpointSlice> after = PodGroupSlices.of("default", pods);

        assertThat(after)
                .allMatch(slice -> slice.getEndpoints().size() <= PodGroupSlices.MAX_ENDPOINTS)
                .extracting(slice -> slice.getMetadata().getName())
                .doesNotHaveDuplicates();
        assertThat(after).flatMap(PodGroupsTest::addresses).hasSize(pods.size());
        assertThat(after).filteredOn(slice -> !before.contains(slice)).hasSize(1);
    }

    @Test
    void aFinishedPodDoesNotLendItsLabelsToTheNextOwnerOfItsAddress() {
        Pod pod = pod(2, "job");
        pod.getStatus().setPhase("Succeeded");

        assertThat(PodGroupSlices.of("default", List.of(pod))).isEmpty();
    }

    @Test
    void aPodCannotJoinAServiceByItsLabels() {
        Pod pod = pod(2, "web");
        pod.getMetadata().getLabels().put("kubernetes.io/service-name", "kubernetes");

        assertThat(PodGroupSlices.of("default", List.of(pod))
                        .getFirst()
                        .getMetadata()
                        .getLabels())
                .containsOnlyKeys("app", PodGroupSlices.MANAGED_BY);
    }

    private static void awaitGroups(TestZone zone, String... groups) {
        TestZone.await()
                .untilAsserted(() -> assertThat(zone.admin()
                                .discovery()
                                .v1()
                                .endpointSlices()
                                .inNamespace("default")
                                .list()
                                .getItems())
                        .map(slice -> slice.getMetadata().getLabels().get("app") + " " + addresses(slice))
                        .containsExactlyInAnyOrder(groups));
    }

    private static List<String> addresses(EndpointSlice slice) {
        return slice.getEndpoints().stream()
                .map(endpoint -> endpoint.getAddresses().getFirst())
                .toList();
    }

    private static Pod pod(int number, String app) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("pod-" + number)
                .addToLabels("app", app)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage("none")
                .endContainer()
                .endSpec()
                .withNewStatus()
                .withPodIP("10.32." + (32 + number / 256) + "." + number % 256)
                .endStatus()
                .build();
    }
}
