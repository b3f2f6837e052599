// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.Table;
import net.statemesh.validator.core.TestCluster.Node;
import net.statemesh.validator.event.SignedEvent;
import org.junit.jupiter.api.Test;

class SlashingProtectionTest {
    private final TestCluster cluster = new TestCluster(2, Protocol.V2).startAll();
    private final Node node = cluster.nodes.getLast();

    @Test
    void machineRestoredWithoutItsRecordSignsNothingUntilItReachesAPeer() {
        InMemoryStore backup = node.store.copy();
        cluster.run(3_500);
        assertThat(node.signed).isNotEmpty();
        node.store = backup;
        node.signed.clear();
        node.isIsolated = true;
        node.start();
        cluster.run(InitialSync.PATIENCE_MILLIS + 1_000);

        assertThat(node.signed).isEmpty();
        assertThat(node.core.trouble()).contains("has not synced with a peer");
        node.isIsolated = false;
        cluster.assertContinue(cluster.nodes);
    }

    @Test
    void outdatedPeerWithoutStakeDoesNotEndTheInitialSync() {
        cluster.run(3_500);
        assertThat(node.signed).isNotEmpty();
        cluster.nodes.getFirst().isIsolated = true;
        node.store = new InMemoryStore();
        node.signed.clear();
        node.start();
        cluster.follower();

        cluster.run(InitialSync.PATIENCE_MILLIS / 2);

        assertThat(node.signed).isEmpty();
        cluster.nodes.getFirst().isIsolated = false;
        cluster.assertContinue(cluster.nodes);
    }

    @Test
    void eventsThatNoPeerReceivedComeBackFromTheRecord() {
        cluster.assertContinue(cluster.nodes);
        node.isIsolated = true;
        cluster.run(3_500);
        SignedEvent unsent = TestChain.decode(node.signed.getLast());
        assertThat(cluster.nodes.getFirst().store.get(Table.EVENTS, unsent.id().bytes()))
                .isNull();
        node.store = new InMemoryStore();
        node.isIsolated = false;
        node.start();

        cluster.assertContinue(cluster.nodes);
        assertThat(cluster.nodes.getFirst().store.get(Table.EVENTS, unsent.id().bytes()))
                .isNotNull();
    }

    @Test
    void soleValidatorWithAnEmptyStoreDoesNotBeginASecondHistory() {
        TestCluster alone = new TestCluster(1, Protocol.V2).startAll();
        Node sole = alone.nodes.getFirst();
        alone.runUntil(() -> sole.epoch() == 3);
        sole.dropOldest(sole.signed.size() - 1);
        sole.store = new InMemoryStore();
        sole.start();
        alone.run(InitialSync.PATIENCE_MILLIS + 1_000);

        assertThat(sole.signed).hasSize(1);
        assertThat(sole.core.trouble()).contains("of epoch 2, which the store lacks");
    }
}
