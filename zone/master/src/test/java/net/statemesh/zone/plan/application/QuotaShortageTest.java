// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Phase;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.project.ProjectQuota;
import org.junit.jupiter.api.Test;

/** An application whose replicas use all of the project's quota. */
class QuotaShortageTest {
    private static final String REFUSAL = "pods is forbidden: exceeded quota: statemesh-project";

    private final Fixture zone = new Fixture(0);
    private int podQuota;

    @Test
    void replicaOfADeadNodeReleasesItsQuotaForTheReplacement() {
        serve(3);
        Pod dead = zone.pods.getFirst();
        zone.nodes = node -> node.equals("node-1") ? NodeLife.DEAD : NodeLife.READY;

        assertDeletes(step().actions(), dead, true, Reason.NODE_DEAD);
        assertThat(step().actions()).singleElement().isInstanceOf(Action.Create.class);
    }

    @Test
    void onlyAsManyDeadReplicasAreDeletedAsDoNotFit() {
        serve(3);
        podQuota = 4;
        zone.nodes = node -> node.equals("node-3") ? NodeLife.READY : NodeLife.DEAD;

        assertThat(step().actions())
                .extracting(Action::reason)
                .containsExactly(Reason.REPLICA_CREATED, Reason.NODE_DEAD);
        assertThat(step().actions()).singleElement().isInstanceOf(Action.Create.class);
    }

    @Test
    void terminatingReplicaOfALostNodeIsDeletedWithoutConfirmation() {
        serve(3);
        Pod lost = zone.pods.getFirst();
        zone.nodes = node -> node.equals("node-1") ? NodeLife.LOST : NodeLife.READY;
        lost.getMetadata().setDeletionTimestamp(zone.now.toString());
        zone.refusal = REFUSAL;

        assertDeletes(removals(), lost, true, Reason.NODE_LOST);
    }

    /** A forced deletion would let another storage driver detach the volume from a node that may still write. */
    @Test
    void replicaWithAVolumeOnALostNodeIsReplacedWithoutAForcedDeletion() {
        zone.spec(zone.application.getSpec().toBuilder()
                .volumes(List.of(new Mounts.Volume("data", "/data", new Quantity("1Gi"), null, false)))
                .build());
        serve(1);
        zone.pods.getFirst().getMetadata().setDeletionTimestamp(zone.now.toString());
        zone.nodes = _ -> NodeLife.SILENT;
        assertThat(step().actions()).as("while the node may return").isEmpty();

        zone.nodes = _ -> NodeLife.LOST;

        assertThat(step().actions()).singleElement().isInstanceOf(Action.Create.class);
    }

    @Test
    void replicasLeaveDrainedNodesOneAtATime() {
        serve(3);
        zone.drainedBy = node -> node.equals("node-3") ? Optional.empty() : Optional.of("alice");

        for (int moved = 0; moved < 2; moved++) {
            assertThat(step().actions()).singleElement().isInstanceOf(Action.Drain.class);
            assertThat(step().actions()).as("during the drain period").isEmpty();
            zone.now = zone.now.plusSeconds(zone.application.getSpec().drainSeconds());
            assertThat(step().actions()).singleElement().isInstanceOf(Action.End.class);
            assertThat(step().actions()).singleElement().isInstanceOf(Action.Create.class);
            assertThat(step().actions()).as("until the replacement is ready").isEmpty();
            zone.ready(2);
        }

        assertThat(step().actions()).isEmpty();
        assertThat(zone.pods)
                .hasSize(3)
                .allMatch(pod -> "node-3".equals(pod.getSpec().getNodeName()));
    }

    @Test
    void onlyReplicaWaitsForQuotaBeforeItStops() {
        serve(1);
        Pod only = zone.pods.getFirst();
        drainFirstNode();

        Plan waiting = step();
        assertThat(waiting.actions()).isEmpty();
        assertThat(waiting.recheckAfter()).isEqualTo(QuotaShortage.ONLY_REPLICA_DELAY);
        assertThat(waiting.status().phase()).isEqualTo(Phase.SERVING);
        assertThat(waiting.status()
                        .condition(ConditionTypes.PROGRESSING)
                        .orElseThrow()
                        .reason())
                .isEqualTo(Reason.QUOTA_EXCEEDED);

        zone.now = zone.now.plus(QuotaShortage.ONLY_REPLICA_DELAY).minusSeconds(1);
        assertThat(step().actions()).isEmpty();
        zone.now = zone.now.plusSeconds(1);
        assertDeletes(step().actions(), only, false, Reason.NODE_DRAINED);
        assertThat(step().actions()).singleElement().isInstanceOf(Action.Create.class);
    }

    @Test
    void onlyReplicaKeepsServingIfQuotaIsReleasedInTime() {
        serve(1);
        drainFirstNode();
        step();

        podQuota = 2;
        zone.now = zone.now.plus(QuotaShortage.ONLY_REPLICA_DELAY);

        assertThat(step().actions()).singleElement().isInstanceOf(Action.Create.class);
        assertThat(step().actions()).isEmpty();
    }

    @Test
    void applicationThatNeverFitStillLeavesADrainedNode() {
        serve(3);
        zone.spec(zone.application.getSpec().toBuilder().replicas(5).build());
        assertThat(step().actions()).isEmpty();

        drainFirstNode();

        assertThat(step().actions()).singleElement().isInstanceOf(Action.Drain.class);
    }

    @Test
    void refusalOfTheApiServerStopsOneReplicaAndNoSecond() {
        serve(3);
        zone.drainedBy = _ -> Optional.of("alice");
        zone.refusal = REFUSAL;
        assertThat(removals()).singleElement().isInstanceOf(Action.Drain.class);

        zone.pods.removeFirst();

        assertThat(removals()).isEmpty();
    }

    @Test
    void pauseOfTheProjectIsNoShortage() {
        serve(3);
        drainFirstNode();
        zone.refusal = "pods is forbidden: exceeded quota: " + Pause.OUT_OF_FUNDS.quota();

        assertThat(removals()).isEmpty();
    }

    private void serve(int replicas) {
        podQuota = replicas;
        zone.spec(zone.application.getSpec().toBuilder().replicas(replicas).build());
        step();
        zone.allReady();
        assertThat(step().status().phase()).isEqualTo(Phase.SERVING);
    }

    private void drainFirstNode() {
        zone.drainedBy = node -> node.equals("node-1") ? Optional.of("alice") : Optional.empty();
    }

    private Plan step() {
        zone.allowance = Allowance.left(new ProjectQuota(null, null, podQuota, null), zone.pods, zone.nodes);
        return zone.step();
    }

    /** The controller leaves out the creations after a refusal. */
    private List<Action> removals() {
        zone.allowance = Allowance.UNLIMITED;
        return zone.plan().actions().stream()
                .filter(action -> !(action instanceof Action.Create))
                .toList();
    }

    private static void assertDeletes(List<Action> actions, Pod pod, boolean isForced, String reason) {
        assertThat(actions).singleElement().isInstanceOfSatisfying(Action.End.class, end -> {
            assertThat(end.uid()).isEqualTo(pod.getMetadata().getUid());
            assertThat(end.nobodyLeftToEndIt()).isEqualTo(isForced);
            assertThat(end.reason()).isEqualTo(reason);
            assertThat(end.message()).contains("quota has no capacity");
        });
    }
}
