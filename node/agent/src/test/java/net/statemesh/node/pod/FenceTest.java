// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.event.EventQueue;
import net.statemesh.node.kube.FakeApi;
import org.junit.jupiter.api.Test;

class FenceTest {

    private final Fence fence = new Fence();
    private final Pod member = owned("db-0", "StatefulSet");
    private final Pod replica = owned("web", "ReplicaSet");

    @Test
    void onlyALeaseThatWasHeldCanBeLost() {
        fence.lease(false);
        assertThat(fence.stops(member)).isFalse();
        fence.lease(true);
        fence.lease(false);
        assertThat(fence.stops(member)).isTrue();
        fence.lease(true);
        assertThat(fence.stops(member)).isFalse();
    }

    @Test
    void podsOfStatefulSetsAreKilledAndOthersGoOn() {
        Map<String, FakeCri> pods = Map.of("db-0", running(), "web", running());
        List<Duration> graces = new CopyOnWriteArrayList<>();
        ContainerRuntime runtime = new NoRuntime() {
            private FakeCri observed;

            @Override
            public PodView observe(String podUid) {
                observed = pods.get(podUid);
                return observed.view();
            }

            @Override
            public void stopContainer(String containerId, Duration grace) {
                observed.exit(containerId, 137, Instant.EPOCH);
                graces.add(grace);
            }
        };
        FakeApi api = new FakeApi();
        try (EventQueue events = new EventQueue(api, "node-1", Clock.systemUTC());
                Daemon _ = fence.enforce(() -> List.of(replica, member), runtime, events)) {
            fence.lease(true);
            fence.lease(false);

            await().until(() -> api.reasons("db-0").contains("Killing"));
            assertThat(graces).containsExactly(Duration.ZERO);
            assertThat(pods.get("web").running()).hasSize(1);
        }
    }

    private static FakeCri running() {
        FakeCri pod = new FakeCri();
        pod.createSandbox(0, Instant.EPOCH);
        pod.start(new Action.StartContainer("main", "s0", 0, 0, "image"), "image", Instant.EPOCH);
        return pod;
    }

    private static Pod owned(String name, String kind) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withUid(name)
                .addNewOwnerReference()
                .withApiVersion("apps/v1")
                .withKind(kind)
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .build();
    }
}
