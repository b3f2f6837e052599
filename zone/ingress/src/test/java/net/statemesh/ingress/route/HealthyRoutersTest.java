// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import org.junit.jupiter.api.Test;

class HealthyRoutersTest {
    private final Map<String, Node> nodes = new HashMap<>();
    private final List<Pod> routers = new ArrayList<>();

    private void router(String address, String ready, String alive) {
        nodes.put(
                address,
                new NodeBuilder()
                        .withNewMetadata()
                        .withName(address)
                        .endMetadata()
                        .withNewStatus()
                        .addNewAddress("10.0.0.1", "InternalIP")
                        .addNewAddress(address, "ExternalIP")
                        .addNewCondition()
                        .withType(ConditionTypes.ALIVE)
                        .withStatus(alive)
                        .withReason(alive.equals("True") ? Reason.READY : Reason.NODE_DEAD)
                        .endCondition()
                        .endStatus()
                        .build());
        routers.add(new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withNodeName(address)
                .endSpec()
                .withNewStatus()
                .withPodIP("10.1.0.1")
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build());
    }

    private List<String> addresses() {
        return HealthyRouters.of(routers, nodes::get).stream()
                .map(InetAddress::getHostAddress)
                .toList();
    }

    @Test
    void routerOfADeadNodeLeavesThoughItsPodStillSaysReady() {
        router("192.0.2.1", "True", "True");
        router("192.0.2.2", "True", "False");
        router("192.0.2.3", "False", "True");

        assertThat(addresses()).containsExactly("192.0.2.1");
    }

    @Test
    void whereNoneSeemsWellAllAreNamed() {
        router("192.0.2.2", "True", "False");
        router("192.0.2.3", "False", "True");

        assertThat(addresses()).containsExactly("192.0.2.2", "192.0.2.3");
    }
}
