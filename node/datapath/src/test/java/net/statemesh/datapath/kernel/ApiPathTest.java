// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.datapath.policy.PolicyCompiler;
import net.statemesh.datapath.service.ServicePort;
import net.statemesh.datapath.service.Target;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets to the API server, which is beside the nodes, packet by packet. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiPathTest {

    private static final String API = "10.77.192.0";
    private static final String OTHER = "10.77.192.1";
    private static final Target SERVER = new Target("10.77.0.1", 6440);

    private LoadedPrograms programs;
    private PodLink pod;
    private int client = 20_000;

    @BeforeAll
    void load(@TempDir Path folder) {
        programs = new LoadedPrograms(folder, "smapi", 1);
        pod = new PodLink(programs.link(0), "10.77.1.10", "02:00:00:00:00:01");
        programs.datapath()
                .balance(List.of(
                        new ServicePort(API, 443, Packet.TCP, 0, List.of(SERVER)),
                        new ServicePort(OTHER, 443, Packet.TCP, 0, List.of(SERVER))));
    }

    @AfterAll
    void remove() {
        programs.close();
    }

    @Test
    void onlyItsOwnServiceLeadsThereAndOnlyForThoseWhoMay() {
        wall(true);
        assertThat(connects(API, 443)).isTrue();
        assertThat(connects(OTHER, 443)).isFalse();
        assertThat(connects(SERVER.address(), SERVER.port())).isFalse();

        wall(false);
        assertThat(connects(API, 443)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0/0,443,true", "10.77.0.1/32,6440,true", "0.0.0.0/0,53,false", "192.0.2.0/24,443,false"})
    void policiesForWhatLeavesHoldThereToo(String block, int port, boolean passes) {
        wall(
                true,
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace("team")
                        .withName("out")
                        .endMetadata()
                        .withNewSpec()
                        .withNewPodSelector()
                        .endPodSelector()
                        .withPolicyTypes("Egress")
                        .withEgress(new NetworkPolicyEgressRuleBuilder()
                                .addNewTo()
                                .withNewIpBlock()
                                .withCidr(block)
                                .endIpBlock()
                                .endTo()
                                .addNewPort()
                                .withNewPort(port)
                                .withProtocol("TCP")
                                .endPort()
                                .build())
                        .endSpec()
                        .build());

        assertThat(connects(API, 443)).isEqualTo(passes);
    }

    private void wall(boolean reachesApi, NetworkPolicy... policies) {
        PolicyCompiler compiler = new PolicyCompiler(Map.of(), List.of(policies), List.of());
        programs.datapath()
                .apply(
                        List.of(new Datapath.Walled(pod, compiler.of("team", Map.of(), new TreeMap<>()), reachesApi)),
                        List.of(),
                        Map.of());
    }

    private boolean connects(String address, int port) {
        byte[] card = HexFormat.ofDelimiter(":").parseHex(pod.mac());
        Packet first = Packet.of(
                Packet.TCP,
                new Packet.End(pod.address(), client++, card),
                new Packet.End(address, port, card),
                Packet.SYN);
        return programs.run(pod.index(), true, first).passes();
    }
}
