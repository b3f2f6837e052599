// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.validator.core.TestCluster.Node;
import net.statemesh.validator.genesis.DevNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HaltTest {
    private static final long DAY_MILLIS = 86_400_000;

    @ParameterizedTest
    @ValueSource(ints = {Protocol.V1, Protocol.V2})
    void haltIsReportedAndARecoveryEndsIt(int version) {
        TestCluster cluster = new TestCluster(2, version).startAll();
        Node survivor = cluster.nodes.getFirst();
        cluster.run(4_000);
        cluster.nodes.getLast().isRunning = false;
        cluster.runUntil(() -> survivor.core.condition().isHalted());
        assertThat(survivor.core.trouble()).contains("halted", "validators [2] with 50% of the weight are silent");

        cluster.network = withoutSecondValidator(cluster, survivor.head());
        List<Node> remaining = List.of(survivor.start(), cluster.follower());
        cluster.assertContinue(remaining);
        cluster.assertContinue(remaining);

        assertThat(survivor.core.epoch().validators())
                .extracting(ElectedValidator::id)
                .containsExactly(1L);
    }

    @Test
    void nodeThatHasPassedARecoveryStops() {
        TestCluster cluster = new TestCluster(2, Protocol.V2).startAll();
        Node node = cluster.nodes.getFirst();
        cluster.network = withoutSecondValidator(cluster, node.head());
        cluster.run(4_000);
        int signed = node.start().signed.size();
        cluster.run(3_000);

        assertThat(node.core.trouble()).contains("the recovery at block 1 in the network file does not match");
        assertThat(node.signed).hasSize(signed);
    }

    private static Network withoutSecondValidator(TestCluster cluster, Header last) {
        return cluster.chain
                .description
                .with(new Recovery(last.number(), last.hash().toString(), List.of(2L)))
                .network();
    }

    @Test
    void downtimeMintsNothing() {
        TestCluster cluster = new TestCluster(1, Protocol.V2).startAll();
        Node node = cluster.nodes.getFirst();
        cluster.run(4_000);
        cluster.now += DAY_MILLIS;
        node.start();
        cluster.assertContinue(cluster.nodes);

        Word held = new StoredWorld(node.store, StoredWorld.HEAD)
                .account(SystemContracts.STAKING.address())
                .balance();
        assertThat(held).isBetween(DevNetwork.coins(1_002), DevNetwork.coins(1_004));
    }

    @Test
    void epochsContinueAfterAClockWasAheadUntilTheTimesMeet() {
        TestCluster cluster = new TestCluster(1, Protocol.V2).startAll();
        Node node = cluster.nodes.getFirst();
        cluster.now += 20_000;
        cluster.assertContinue(cluster.nodes);
        cluster.now -= 20_000;
        node.start();
        cluster.run(8_000);
        assertThat(node.epoch()).isEqualTo(3);
        assertThat(node.core.condition().warning()).contains("ahead of this machine's clock");

        cluster.run(80_000);
        assertThat(node.head().timestampSeconds()).isLessThanOrEqualTo(cluster.now / 1000);
        assertThat(node.core.condition()).isEqualTo(Condition.NORMAL);
    }

    @Test
    void networkThatStartsLaterIsNotHalted() {
        TestCluster cluster = new TestCluster(1, Protocol.V2);
        cluster.now -= DAY_MILLIS;
        cluster.startAll().run(60_000);
        Node node = cluster.nodes.getFirst();

        assertThat(node.signed).isEmpty();
        assertThat(node.core.trouble()).isNull();
        assertThat(node.core.condition().warning()).startsWith("the network starts in");
    }
}
