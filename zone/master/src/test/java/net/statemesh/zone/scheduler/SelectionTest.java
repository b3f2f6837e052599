// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.project.Profile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules about pods that are chosen by any labels, as charts have them. */
class SelectionTest {
    private static final String APART_FROM_DB = "affinity: {podAntiAffinity: " + rule("db") + "}";

    private final KubernetesSerialization yaml = new KubernetesSerialization();
    private final NodeLedger ledger = new NodeLedger();
    private int pods;

    private static String rule(String role) {
        return "{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, "
                + "labelSelector: {matchExpressions: [{key: role, operator: In, values: [" + role + "]}]}}]}";
    }

    @BeforeEach
    void twoZones() {
        for (String name : List.of("a1", "a2", "b1")) {
            ledger.putNode(yaml.unmarshal(
                    "metadata: {name: " + name + ", labels: {topology.kubernetes.io/zone: " + name.charAt(0) + "}}\n"
                            + "status: {conditions: [{type: Ready, status: 'True'}], allocatable: {cpu: '4', memory: 4Gi, pods: '20'}}",
                    Node.class));
        }
    }

    /** Gives the zone; {@code -} when there is none for it. */
    private String place(String namespace, String role, String rules) {
        String name = "pod-" + ++pods;
        PodRequest pod = PodRequest.of(
                yaml.unmarshal(
                        "metadata: {namespace: " + namespace + ", name: " + name + ", uid: " + name
                                + ", labels: {role: " + role + "}}\nspec: {" + rules + "}",
                        Pod.class),
                Profile.CLOUD);
        Optional<String> node = Scheduler.decide(pod, ledger).node();
        node.ifPresent(chosen -> ledger.assume(pod, chosen));
        return node.orElse("-").substring(0, 1);
    }

    @Test
    void antiAffinityHoldsBothWaysWithinItsNamespaceUntilThePodIsGone() {
        assertThat(List.of(
                        place("team", "db", APART_FROM_DB),
                        place("team", "db", APART_FROM_DB),
                        place("team", "db", APART_FROM_DB)))
                .containsExactly("a", "b", "-");
        assertThat(place("team", "db", "")).isEqualTo("-");
        assertThat(place("other", "db", APART_FROM_DB)).isNotEqualTo("-");

        assertThat(ledger.removePod("pod-2")).contains("b1");
        assertThat(place("team", "db", APART_FROM_DB)).isEqualTo("b");
    }

    @Test
    void affinityWaitsForTheOthersUnlessThePodIsTheFirstOfThem() {
        String nearDb = "affinity: {podAffinity: " + rule("db") + "}";
        assertThat(place("team", "web", nearDb)).isEqualTo("-");
        assertThat(place("team", "db", nearDb + ", nodeSelector: {topology.kubernetes.io/zone: b}"))
                .isEqualTo("b");

        assertThat(place("team", "web", nearDb)).isEqualTo("b");
    }

    @Test
    void spreadCountsAllThatTheSelectorMatches() {
        String spread = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, "
                + "whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {role: web}}}]";
        for (int i = 0; i < 3; i++) {
            place("team", "web", "nodeSelector: {topology.kubernetes.io/zone: a}");
        }

        assertThat(Stream.generate(() -> place("team", "web", spread)).limit(3)).containsOnly("b");
    }
}
