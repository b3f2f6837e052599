// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.api.node.Seat.State.ELECTED;
import static net.statemesh.api.node.Seat.State.JAILED;
import static net.statemesh.api.node.Seat.State.NOT_ELECTED;
import static net.statemesh.api.node.Seat.State.NO_ELECTIONS;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;
import net.statemesh.api.project.Profile;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.drain.Rebalancer;
import net.statemesh.zone.node.NodeMark;
import net.statemesh.zone.scheduler.PodRequest;
import net.statemesh.zone.scheduler.SchedulingCore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A master whose chain is played. The later a node's name, the taller its tower. */
@Tag("slow")
class MasterElectionTest extends MasterFixture {
    private long epoch;

    @BeforeEach
    void followChain() {
        follow("http://127.0.0.1:1");
    }

    @AfterEach
    void emptyNodes() {
        zone.admin().resources(Application.class).inNamespace(project).delete();
        await().until(() -> zone.pods(project).isEmpty());
    }

    private void follow(String chain) {
        ConfigMap settings = TestZone.SETTINGS.toConfigMap();
        settings.getData().put("chain", chain);
        zone.admin().resource(settings).update();
    }

    private void elect(Seat.State... states) {
        epoch++;
        Map<String, Seat> seats = new HashMap<>();
        for (int i = 0; i < states.length; i++) {
            seats.put("node-" + (i + 1), new Seat(states[i], 10L << (4 * i), "in epoch " + epoch));
        }
        NodeSet set = new NodeSet(epoch, Instant.ofEpochSecond(epoch), seats);
        zone.chain = (settings, keys) -> Optional.of(set);
        seats.forEach(
                (node, seat) -> await().until(() -> mark(node).getMessage().equals(seat.why())));
    }

    private NodeCondition mark(String node) {
        return StatusConditions.of(zone.admin().nodes().withName(node).get(), ConditionTypes.ELECTED)
                .orElseThrow();
    }

    private void deploy(String name, int replicas) {
        zone.deploy(project, name, web("web:1").replicas(replicas).build());
        await().until(() -> zone.application(project, name).getStatus().readyReplicas() == replicas);
    }

    private List<String> nodesOf(String application) {
        return zone.pods(project).stream()
                .filter(pod -> pod.getMetadata().getName().startsWith(application))
                .map(pod -> pod.getSpec().getNodeName())
                .toList();
    }

    @Test
    void tallestTowerGetsTheWorkAndTheDecisionSaysSo() {
        elect(ELECTED, ELECTED, JAILED);
        deploy("shop", 1);

        assertThat(nodesOf("shop")).containsExactly("node-2");
        assertThat(zone.pods(project).getFirst().getMetadata().getAnnotations().toString())
                .contains("TowerHeight", "jailed");
    }

    @Test
    void outrankedNodeKeepsItsWorkAndJailedNodeLosesIt() {
        elect(ELECTED, NOT_ELECTED, NOT_ELECTED);
        IntStream.range(0, 5).forEach(i -> deploy("old-" + i, 1));

        elect(NOT_ELECTED, ELECTED, NOT_ELECTED);
        deploy("new", 2);
        assertThat(nodesOf("new")).containsOnly("node-2");
        assertThat(nodesOf("old")).containsOnly("node-1");

        elect(JAILED, ELECTED, NOT_ELECTED);
        await().untilAsserted(() -> assertThat(nodesOf("old")).hasSize(5).containsOnly("node-2"));
        await().untilAsserted(() -> assertThat(
                        zone.admin().v1().events().inNamespace(project).list().getItems())
                .anyMatch(event -> event.getMessage().contains("the chain: it is jailed (in epoch " + epoch + ")")));
    }

    @Test
    void replicasSpreadOutAgainAfterNodesReturn() {
        elect(ELECTED, JAILED, JAILED);
        deploy("shop", 3);
        elect(ELECTED, ELECTED, ELECTED);
        try (KubernetesClient master = zone.masterClient();
                ZoneCache cache = new ZoneCache(master)) {
            cache.start().join();
            AtomicReference<Instant> now = new AtomicReference<>();
            Rebalancer rebalancer = new Rebalancer(master, cache, pod -> wouldSpread(cache, pod), now::get);

            for (int nodes : List.of(2, 3)) {
                await().until(() -> cache.podsOfProject(project).stream()
                                        .filter(StatusConditions::isReady)
                                        .count()
                                == 3
                        && cache.podsOfProject(project).size() == 3
                        && cache.podsOnNode("node-1").size() == 5 - nodes);
                for (int minutesAgo : List.of(nodes == 2 ? 2 : 10, 1, 0)) {
                    assertThat(zone.pods(project))
                            .noneMatch(pod -> pod.getMetadata().getAnnotations().containsKey(Annotations.REBALANCING));
                    now.set(Instant.now().minus(Duration.ofMinutes(minutesAgo)));
                    rebalancer.take();
                }
                await().until(
                                () -> nodesOf("shop"),
                                used -> used.size() == 3 && Set.copyOf(used).size() == nodes);
            }

            assertThat(zone.pods(project)).noneMatch(pod -> wouldSpread(cache, pod));
            await().untilAsserted(() -> assertThat(reasons()).contains(Reason.REBALANCED));
        }
    }

    private boolean wouldSpread(ZoneCache cache, Pod pod) {
        SchedulingCore core = new SchedulingCore();
        cache.nodes().getIndexer().list().forEach(node -> core.putNode(node, 0));
        zone.pods(project).forEach(each -> core.putPod(each, 0));
        return core.wouldSpread(PodRequest.of(pod, Profile.CLOUD), pod.getSpec().getNodeName());
    }

    @Test
    void replicaWithNowhereToGoServesOnUntilANodeIsElected() {
        elect(ELECTED, ELECTED, NOT_ELECTED);
        zone.deploy(project, "large", sized("3").replicas(2).drainSeconds(1).build());
        await().until(() -> zone.application(project, "large").getStatus().readyReplicas() == 2);

        elect(JAILED, ELECTED, NOT_ELECTED);
        await().untilAsserted(() -> assertThat(nodesOf("large")).containsExactlyInAnyOrder("node-1", "node-2", null));
        assertThat(zone.application(project, "large").getStatus().readyReplicas())
                .isEqualTo(2);

        elect(JAILED, ELECTED, ELECTED);
        await().untilAsserted(() -> assertThat(nodesOf("large")).containsExactlyInAnyOrder("node-2", "node-3"));
    }

    /** The played blocks are of 1970. */
    @Test
    void lastSetHoldsWithoutTheChainForTheNextMasterAndWhateverNodesSay() {
        elect(ELECTED, JAILED, JAILED);
        zone.chain = (settings, keys) -> {
            throw new IllegalStateException("the chain is away");
        };
        zone.killMaster();
        NodeMark lie = new NodeMark(ConditionTypes.ELECTED, "True", ELECTED.reason(), "believe me");
        await().until(() -> lie.bringUpToDate(
                zone.admin(), zone.admin().nodes().withName("node-3").get(), Instant.EPOCH));
        zone.deploy(project, "shop", web("web:1").replicas(3).build());
        zone.startMaster();

        await().untilAsserted(() -> assertThat(nodesOf("shop")).hasSize(3).containsOnly("node-1"));
        await().until(() -> mark("node-3").getReason().equals(JAILED.reason()));
    }

    @Test
    void zoneThatFollowsNoChainAnyMoreUsesAllNodes() {
        elect(ELECTED, JAILED, JAILED);
        follow("");
        await().until(() -> mark("node-3").getReason().equals(NO_ELECTIONS.reason()));
        deploy("shop", 3);

        assertThat(nodesOf("shop")).containsExactlyInAnyOrder("node-1", "node-2", "node-3");
    }
}
