// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.machine.Json;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.drain.RefusalController;
import net.statemesh.zone.event.EventRecorder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each test starts with one replica on the only measured node, in a zone without a vouched node. */
@Tag("slow")
class MasterTrustTest extends MasterFixture {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private void assess(String node, TrustTier tier, long cpuMillis) {
        NodeStanding standing =
                new NodeStanding(new NodeStanding.Capacity(cpuMillis, 1L << 32, 0, 0), "", 1, 1, 0, List.of());
        zone.admin()
                .nodes()
                .withName(node)
                .patch(
                        MERGE,
                        Json.text(Map.of(
                                "metadata",
                                Map.of(
                                        "labels",
                                        Map.of(TrustTier.LABEL, tier.word()),
                                        "annotations",
                                        Map.of(NodeStanding.ANNOTATION, standing.text())))));
    }

    private void trust(TrustTier tier) {
        zone.admin()
                .resources(Project.class)
                .withName(project)
                .patch(MERGE, Json.text(Map.of("spec", Map.of("minimumTrust", tier.word()))));
    }

    private void awaitReplicaOn(String node) {
        await().untilAsserted(() -> assertThat(zone.pods(project))
                .allMatch(StatusConditions::isReady)
                .extracting(pod -> pod.getSpec().getNodeName())
                .containsExactly(node));
    }

    @BeforeEach
    void deployAfterOptingIn() {
        // A new master has read all Nodes before it schedules.
        zone.killMaster();
        assess("node-1", TrustTier.MEASURED, 4000);
        assess("node-2", TrustTier.PROBATION, 4000);
        assess("node-3", TrustTier.PROBATION, 4000);
        zone.startMaster();
        zone.deploy(project, "shop", sized("100m").drainSeconds(0).build());
        await().untilAsserted(
                        () -> assertThat(zone.pods(project).toString()).contains("3 are below the trust tier vouched"));
        trust(TrustTier.MEASURED);
        awaitReplicaOn("node-1");
    }

    @Test
    void replicaMovesAfterALowerGrantADemotionAndAHigherTier() {
        assess("node-1", TrustTier.MEASURED, 50);
        assess("node-2", TrustTier.MEASURED, 4000);
        awaitReplicaOn("node-2");
        assess("node-2", TrustTier.PROBATION, 4000);
        assess("node-3", TrustTier.MEASURED, 4000);
        awaitReplicaOn("node-3");
        assess("node-1", TrustTier.VOUCHED, 0);
        trust(TrustTier.VOUCHED);
        awaitReplicaOn("node-1");
        await().untilAsserted(
                        () -> assertThat(reasons()).contains(Reason.CAPACITY_NOT_PROVEN, Reason.NODE_NOT_TRUSTED));
    }

    @Test
    void replicaLeavesAlthoughNoOtherNodeFits() {
        zone.killMaster();
        trust(TrustTier.VOUCHED);
        AtomicLong seconds = new AtomicLong();
        try (KubernetesClient client = zone.masterClient();
                ZoneCache cache = new ZoneCache(client);
                EventRecorder events = new EventRecorder(client, "test", Clock.systemUTC())) {
            cache.start().join();
            try (var _ =
                    new RefusalController(client, cache, events, () -> Instant.ofEpochSecond(seconds.addAndGet(120)))) {
                await().until(() -> zone.pods(project).isEmpty());
            }
        } finally {
            zone.startMaster();
        }
    }
}
