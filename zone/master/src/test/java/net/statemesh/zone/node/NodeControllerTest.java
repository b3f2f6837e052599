// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.Reason;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.TestZone;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.install.ZoneManifests;
import net.statemesh.zone.plan.node.LeaseWatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class NodeControllerTest {
    private final AtomicLong nanos = new AtomicLong();
    private final List<String> told = Collections.synchronizedList(new ArrayList<>());
    private final Set<String> deliveredRenewals = ConcurrentHashMap.newKeySet();
    private TestZone zone;
    private ZoneCache cache;
    private EventRecorder events;
    private NodeController controller;

    @BeforeEach
    void start(@TempDir Path folder) {
        zone = TestZone.withoutMaster(folder);
        zone.addNode("quiet", "4");
        zone.addNode("loud", "4");
        renew("quiet");
        renew("loud");
        cache = new ZoneCache(zone.admin());
        cache.start().join();
        events = new EventRecorder(zone.admin(), "master", Clock.systemUTC());
        controller = newController(nanos::get);
        cache.leases()
                .addEventHandler(ChangeHandler.of(
                        lease -> deliveredRenewals.add(String.valueOf(NodeStatusWriter.renewal(lease))), gone -> {}));
    }

    private NodeController newController(LongSupplier time) {
        return new NodeController(
                cache,
                new NodeStatusWriter(zone.admin(), events, Clock.systemUTC()),
                new OrphanedPods(zone.admin(), cache, events),
                new OtherNodes(zone.admin(), cache, System::nanoTime),
                told::add,
                node -> false,
                time);
    }

    @AfterEach
    void stop() {
        controller.close();
        events.close();
        cache.close();
        zone.close();
    }

    @Test
    void silentNodeIsMarkedAndTheMarkIsTakenBackWhenItReports() {
        pass(LeaseWatch.SILENT_AFTER);
        await().until(() -> ready("quiet").getStatus().equals("Unknown"));
        assertThat(ready("quiet").getReason()).isEqualTo(Reason.NODE_SILENT);
        assertThat(ready("loud").getStatus()).isEqualTo("True");
        await().until(() -> controller.life("quiet") == NodeLife.SILENT);
        renewAndWait("quiet");
        controller.tick();
        await().until(() -> ready("quiet").getStatus().equals("True"));
        await().until(() -> controller.life("quiet") == NodeLife.READY);
    }

    @Test
    void nodeThatStaysSilentIsLostAndComesBack() {
        pass(LeaseWatch.LOST_AFTER);
        await().until(() -> controller.life("quiet") == NodeLife.LOST);
        assertThat(controller.life("loud")).isEqualTo(NodeLife.READY);
        await().until(() -> told.contains("quiet"));
        renewAndWait("quiet");
        controller.tick();
        await().until(() -> controller.life("quiet") == NodeLife.READY);
    }

    @Test
    void everybodyReadsThatANodeIsLostButTheNextMasterWatchesItselfBeforeReplicasEnd() {
        pass(LeaseWatch.LOST_AFTER);
        await().until(() -> controller.life("quiet") == NodeLife.LOST);
        assertThat(NodeLife.of(zone.admin().nodes().withName("quiet").get())).isEqualTo(NodeLife.LOST);
        controller.close();
        controller = newController(nanos::get);
        assertThat(controller.life("quiet")).isEqualTo(NodeLife.SILENT);
    }

    @Test
    void aNodeOfAnotherKubeletIsLeftForKubernetesToMark() {
        zone.admin()
                .nodes()
                .withName("quiet")
                .editStatus(node -> new NodeBuilder(node)
                        .editStatus()
                        .editNodeInfo()
                        .withKubeletVersion("v1.20.2")
                        .endNodeInfo()
                        .endStatus()
                        .build());
        await().until(() -> !NodeAgent.runs(cache.nodes().getIndexer().getByKey("quiet")));
        pass(LeaseWatch.SILENT_AFTER);
        assertThat(ready("quiet").getStatus()).isEqualTo("True");
    }

    @Test
    void aDeadNodeThatRenewsItsLeaseIsUsedAgainWithoutHeartbeats() {
        callDead("quiet");
        controller.tick();
        for (int renewals = 0; renewals < NodeController.PROOF_OF_LIFE; renewals++) {
            controller.tick();
            assertThat(controller.life("quiet")).isEqualTo(NodeLife.DEAD);
            renewAndWait("quiet");
        }
        controller.tick();
        await().until(() -> controller.life("quiet") == NodeLife.READY);
    }

    @Test
    void whatIsToEndOnADeadNodeEndsWithoutIt() {
        zone.killNode("quiet");
        Pod pod = zone.admin()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(SystemNames.DEFAULT_PROJECT)
                        .withName("left")
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("quiet")
                        .addNewContainer()
                        .withName("web")
                        .withImage("web:1")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        zone.admin().resource(pod).delete();
        callDead("quiet");
        await().until(() -> cache.pods().getIndexer().list().stream()
                .anyMatch(seen -> seen.getMetadata().getDeletionTimestamp() != null));
        OrphanedPods orphans = new OrphanedPods(zone.admin(), cache, events);
        orphans.collect(0);
        assertThat(zone.admin().resource(pod).get()).isNotNull();
        orphans.collect(OrphanedPods.GRACE.toNanos());
        assertThat(zone.admin().resource(pod).get()).isNull();
    }

    @Test
    void aNodeThatIsNotTheZonesAnyMoreIsNotGone() {
        controller.close();
        cache.close();
        cache = new ZoneCache(zone.admin(), "statemesh.net/zone=prod");
        cache.start().join();
        controller = newController(nanos::get);
        assertThat(cache.nodes().getIndexer().list()).isEmpty();
        assertThat(controller.life("quiet")).isEqualTo(NodeLife.READY);
        assertThat(controller.life("nowhere")).isEqualTo(NodeLife.GONE);
    }

    @Test
    void gapInTheMastersOwnTimeJudgesNobody() {
        nanos.addAndGet(LeaseWatch.LOST_AFTER.toNanos());
        controller.tick();
        assertThat(controller.life("quiet")).isEqualTo(NodeLife.READY);
        assertThat(ready("quiet").getStatus()).isEqualTo("True");
    }

    @Test
    void restartedMasterBelievesNoNodeBeforeItHasSeenARenewal() {
        pass(LeaseWatch.SILENT_AFTER);
        await().until(() -> ready("quiet").getStatus().equals("Unknown"));
        controller.close();
        controller = newController(nanos::get);
        await().until(() -> controller.life("quiet") == NodeLife.SILENT);
        controller.tick();
        assertThat(ready("quiet").getStatus()).isEqualTo("Unknown");
        assertThat(ready("quiet").getReason()).isEqualTo(Reason.NODE_SILENT);
        renewAndWait("quiet");
        controller.tick();
        await().until(() -> ready("quiet").getStatus().equals("True"));
    }

    @Test
    void silenceIsJudgedAgainAfterATurnThatFailed() {
        controller.close();
        AtomicInteger turns = new AtomicInteger();
        controller = newController(() -> {
            boolean judging = Thread.currentThread().getName().equals("node-leases");
            if (judging && turns.incrementAndGet() <= 2) {
                throw new IllegalStateException("client is closed");
            }
            return nanos.get();
        });
        await().until(() -> turns.get() > 2);
    }

    @Test
    void removedNodeIsGone() {
        zone.admin().nodes().withName("quiet").delete();
        await().until(() -> controller.life("quiet") == NodeLife.GONE);
        await().until(() -> told.contains("quiet"));
    }

    private void callDead(String name) {
        zone.admin()
                .nodes()
                .withName(name)
                .editStatus(node -> new NodeBuilder(node)
                        .editStatus()
                        .addNewCondition()
                        .withType(ConditionTypes.ALIVE)
                        .withStatus("False")
                        .withReason(Reason.NODE_DEAD)
                        .endCondition()
                        .endStatus()
                        .build());
        await().until(() -> controller.life(name) == NodeLife.DEAD);
    }

    /** Time passes in ticks; "loud" renews before each, "quiet" does not. */
    private void pass(Duration duration) {
        for (Duration passed = Duration.ZERO;
                passed.compareTo(duration) <= 0;
                passed = passed.plus(NodeController.TICK)) {
            nanos.addAndGet(NodeController.TICK.toNanos());
            renewAndWait("loud");
            controller.tick();
        }
    }

    private void renewAndWait(String node) {
        String time = renew(node);
        // A notification that arrived after the next renewal would count as a further one.
        await().until(() -> deliveredRenewals.contains(time));
        controller.observe(cache.leases().getIndexer().getByKey(ZoneManifests.NODE_LEASE_NAMESPACE + "/" + node));
    }

    private String renew(String node) {
        var lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(ZoneManifests.NODE_LEASE_NAMESPACE)
                .withName(node)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(node)
                .withRenewTime(ZonedDateTime.now(Clock.systemUTC()))
                .endSpec()
                .build();
        return String.valueOf(
                NodeStatusWriter.renewal(zone.admin().resource(lease).createOr(existing -> existing.update())));
    }

    private NodeCondition ready(String node) {
        return zone.admin().nodes().withName(node).get().getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst()
                .orElseThrow();
    }
}
