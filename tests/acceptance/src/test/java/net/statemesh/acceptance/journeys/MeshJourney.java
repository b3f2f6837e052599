// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.acceptance.Companion;
import net.statemesh.acceptance.Replicas;

/** Replicas on different machines call each other, and tcpdump on the network between the machines sees none of their plaintext. */
final class MeshJourney extends Journey implements Journey.WithFinish {
    private static final String SECRET = "customer-plaintext";
    private static final String PROBE = "unencrypted-probe";

    MeshJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        deployPage("peer", SECRET, "--replicas=2", "--spread=node:required");
        int network = setup.file("zone.json").path("network").asInt();
        String capture = owner().home().resolve("machines.pcap").toString();
        // Other journeys move images and disks meanwhile, so only packets as small as these calls are kept.
        try (Companion tcpdump = Companion.process(
                owner().home().resolve("tcpdump.log"),
                "tcpdump",
                "-Z",
                "root",
                "-U",
                "--immediate-mode",
                "-i",
                "sm" + network,
                "-w",
                capture,
                "less 1000")) {
            eventually(() -> assertThat(tcpdump.log()).content().contains("listening on"));
            verify();
            // The probe shows that the capture would contain plaintext between two machines.
            eventually(() -> {
                setup.admin()
                        .on("node-2", "echo " + PROBE + " | socat - UDP-SENDTO:10." + network + ".0.11:9")
                        .succeeded();
                owner().run("grep", "-q", PROBE, capture).succeeded();
            });
        }
        assertThat(owner().run("grep", "-c", SECRET, capture).out()).isEqualTo("0\n");
        assertThat(owner().run("tcpdump", "-n", "-r", capture, "ip and net 10.32.0.0/11")
                        .succeeded())
                .isEmpty();
        assertMachinesReportTheirHealth();
    }

    /** Other journeys disturb volumes and nodes meanwhile, so this does not expect the whole zone to be ready. */
    private void assertMachinesReportTheirHealth() {
        eventually(() -> assertThat(setup.admin()
                        .kubectl(
                                "get",
                                "node",
                                "node-2",
                                "-o",
                                "jsonpath={..conditions[?(@.type=='ServicesHealthy')].status}")
                        .succeeded())
                .isEqualTo("True"));
        eventually(() ->
                assertThat(setup.admin().on("node-2", "statemesh status").out()).contains("node node-2: It is ready."));
        eventually(() -> assertThat(setup.admin().statemesh("status").out())
                .contains(
                        "A master leads",
                        "chain on control-1: Blocks are produced",
                        "billing on control-1: Periods are closed")
                .doesNotContain("It is not ready ("));
    }

    @Override
    void verify() {
        separateReplicas();
        eventually(() -> {
            List<JsonNode> replicas = Replicas.ready(owner(), "peer");
            assertThat(replicas.stream()
                            .map(pod -> pod.at("/spec/nodeName").asText())
                            .distinct())
                    .hasSizeGreaterThan(1);
            String urls = replicas.stream()
                    .map(pod -> "http://" + pod.at("/status/podIP").asText() + ":8080")
                    .collect(Collectors.joining(" "));
            assertThat(exec(owner(), replicas.getFirst(), "busybox timeout 10 wget -qO- " + urls)
                            .succeeded())
                    .isEqualTo(SECRET.repeat(replicas.size()));
        });
    }

    /** An operator sends the Internet traffic of pods over the mesh, and the administrator traces a connection. */
    @Override
    public void finish() {
        try (EgressJourney egress = new EgressJourney(customer.sibling("out").register())) {
            egress.perform();
        }
    }

    /** While the chain has jailed all nodes but one, both replicas move there, and they do not spread out again by themselves. */
    private void separateReplicas() {
        eventually(() -> assertThat(Replicas.ready(owner(), "peer")).hasSize(2));
        if (Replicas.readyOn(owner(), "peer").stream().distinct().count() == 1) {
            setup.awaitAllElected();
            JsonNode replica = Replicas.ready(owner(), "peer").getFirst();
            owner().kubectl("delete", "pod", replica.at("/metadata/name").asText(), "--grace-period=1")
                    .succeeded();
        }
    }
}
