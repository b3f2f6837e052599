// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.Test;

class SendersTest {
    private static final Ipv4Range ADDRESS = Ipv4Range.of("10.32.33.2");

    @Test
    void addressCountsOnlyForOneProjectAndWithinTheRangeOfItsNode() {
        Senders senders = of(
                pod("a", "10.32.33.2", "Pending"),
                pod("b", "10.32.33.2", "Succeeded"),
                pod("a", "10.32.32.2", "Running"),
                pod("a", "10.32.33.3", "Running"),
                pod("b", "10.32.33.3", "Running"),
                pod("unknown", "10.32.33.4", "Running"),
                pod("a", "10.32.33.0/24", "Running"));

        assertThat(senders.projectsByAddress()).isEqualTo(Map.of("10.32.33.2", "a"));
        assertThat(senders.nodes()).containsOnlyKeys(ZoneAddresses.DEFAULT.nodeAddress(1));
    }

    @Test
    void bytesAreCountedOnceAcrossRestartsAndReusedAddresses() {
        ForwardedBytes bytes = new ForwardedBytes();
        bytes.sample(Map.of(ADDRESS, 1000L), Map.of());
        assertThat(bytes.take()).isEmpty();

        bytes.sample(
                Map.of(ADDRESS, 1100L), of(pod("a", "10.32.33.2", "Running")).pods());
        for (long counter : List.of(1120L, 1120L, 3L)) {
            bytes.sample(
                    Map.of(ADDRESS, counter),
                    of(pod("b", "10.32.33.2", "Running")).pods());
        }

        assertThat(bytes.take()).isEqualTo(Map.of("a/web", 100L, "b/web", 23L));
        assertThat(bytes.take()).isEmpty();
    }

    private static Senders of(Pod... pods) {
        return Senders.of(
                ZoneAddresses.DEFAULT,
                List.of(new NodeBuilder()
                        .withNewMetadata()
                        .withName("node")
                        .endMetadata()
                        .withNewSpec()
                        .withPodCIDR("10.32.33.0/24")
                        .endSpec()
                        .build()),
                List.of(pods),
                Stream.of("a", "b")
                        .map(name -> new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .build())
                        .toList());
    }

    private static Pod pod(String project, String address, String phase) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(project)
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withNodeName("node")
                .endSpec()
                .withNewStatus()
                .withPhase(phase)
                .withPodIP(address)
                .endStatus()
                .build();
    }
}
