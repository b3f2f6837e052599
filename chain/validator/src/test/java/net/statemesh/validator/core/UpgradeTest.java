// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Claim;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import net.statemesh.validator.core.TestCluster.Node;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.ElectionRules;
import org.junit.jupiter.api.Test;

class UpgradeTest {
    @Test
    void exactlyTwoThirdsDoNotActivateAnUpgrade() {
        TestCluster cluster = new TestCluster(3, Protocol.V1);
        Node old = cluster.nodes.getLast();
        old.release = Protocol.V1;
        cluster.startAll().assertContinue(cluster.nodes);
        cluster.run(3_000);

        assertThat(cluster.nodes).extracting(Node::version).containsOnly(Protocol.V1);
        assertThat(old.core.condition().warning()).contains("66% of the weight support protocol version 2");
    }

    @Test
    void outdatedNodeStopsAtTheUpgradeAndContinuesWithANewRelease() {
        TestCluster cluster = new TestCluster(4, Protocol.V1);
        Node old = cluster.nodes.getLast();
        old.release = Protocol.V1;
        cluster.startAll().runUntil(() -> cluster.nodes.getFirst().epoch() == 3);

        assertThat(old.core.trouble()).contains("protocol version 2 since epoch 2", "install a newer StateMesh");
        assertThat(old.head().hash()).isEqualTo(old.core.epoch().anchor());

        old.release = Protocol.LATEST;
        old.start();
        cluster.follower();
        cluster.assertContinue(cluster.nodes);
        assertThat(cluster.chain.blocks)
                .flatMap(ExecutedBlock::calls)
                .allMatch(call -> call.halt().isEmpty());
    }

    @Test
    void releaseWithoutVersionsMayHaveBegunTheUpgradedEpoch() {
        TestCluster cluster = new TestCluster(4, Protocol.V1);
        Node old = cluster.nodes.getLast();
        old.release = Protocol.V1;
        cluster.startAll().runUntil(() -> old.epoch() == 2);
        // That release stores the epoch without a version, and signs events of version 1 in it.
        byte[] record = old.core.epoch().encode();
        SignedEvent stale = EventCodec.sign(
                new Claim(2, 1, 4, 1, List.of(), 1),
                old.core.epoch().anchor(),
                cluster.now,
                List.of(),
                Signer.of(cluster.chain.keys.getLast()));
        old.store.write(
                new Writes()
                        .put(
                                Table.META,
                                Keys.join(Keys.of("epoch"), Keys.of(2)),
                                Arrays.copyOf(record, record.length - Integer.BYTES))
                        .put(Table.EVENTS, stale.id().bytes(), stale.encoded().shared()),
                Durability.POWER);
        cluster.nodes.getFirst().core.receive(3, new Message.Events(List.of(stale)), cluster.now);

        old.release = Protocol.LATEST;
        assertThat(old.start().version()).isEqualTo(Protocol.V2);
        cluster.assertContinue(cluster.nodes);
        assertThat(old.core.epoch().validators()).hasSize(4).allMatch(each -> each.weight() > 1);
    }

    @Test
    void rollbackAcrossTheUpgradeReachesTheSameUpgradeBlock() throws Exception {
        TestCluster cluster = new TestCluster(1, Protocol.V1).startAll();
        Node node = cluster.nodes.getFirst();
        cluster.runUntil(() -> node.version() == Protocol.V2);
        Header upgrade = node.head();
        assertThat(Upgrades.forkAt(node.store, upgrade.number() - 1)).isEqualTo(Fork.CANCUN);
        assertThat(Upgrades.forkAt(node.store, upgrade.number())).isEqualTo(Fork.OSAKA);

        Rollback.toEpoch(node.store, cluster.chain.engine(), cluster.network, 1);

        assertThat(node.start().head().hash()).isEqualTo(upgrade.hash());
    }

    @Test
    void nobodyCanSignalThroughAnotherValidatorsPool() {
        TestCluster cluster = new TestCluster(1, Protocol.V1);
        Node node = cluster.nodes.getFirst();
        node.release = Protocol.V1;
        SignedTransaction signal =
                UpgradeSignal.of(Protocol.V2, cluster.chain.engine()).transaction();
        node.start().core.receive(1, new Message.Transactions(List.of(signal)), cluster.now);

        cluster.assertContinue(cluster.nodes);
        assertThat(node.version()).isEqualTo(Protocol.V1);
    }

    /** Release 7f33df8 wrote these events and this hash. They include payments, tower slots and a day of downtime. */
    @Test
    void historyOfVersion1ReplaysToTheSameBlocks() throws Exception {
        List<SignedEvent> events =
                Files.readAllLines(Path.of(
                                UpgradeTest.class.getResource("events-1.hex").toURI()))
                        .stream()
                        .map(line -> TestChain.decode(Bytes.ofHex(line)))
                        .toList();
        ChainCore core = new TestChain(1).core(new InMemoryStore(), 0, (peer, message) -> {}, TestChain.START_MILLIS);

        core.receive(1, new Message.Events(events), TestChain.START_MILLIS);

        assertThat(core.ledger().head().hash())
                .hasToString("0x93cc75065b0eb250cf313884e7054847f4ec60e3269155b8a37482a11e45dd6d");
    }

    /** A release that knew only version 2 wrote these events and this hash. They include rewarded proofs and elections. */
    @Test
    void historyOfVersion2ReplaysToTheSameBlocks() throws Exception {
        ChainRules rules = new ChainRules(5_000, Long.MAX_VALUE, 30_000_000, 1_000, 100_000_000, Word.ONE, Word.ONE);
        ChainCore core = new TestChain(
                        1,
                        "test",
                        List.of(),
                        dev -> dev.with(rules, DevNetwork.towers(ElectionRules.STRICT, 1, 2))
                                .startingAt(Protocol.V2))
                .core(new InMemoryStore(), 0, (peer, message) -> {}, TestChain.START_MILLIS);

        for (String line : Files.readAllLines(
                Path.of(UpgradeTest.class.getResource("events-2.hex").toURI()))) {
            core.receive(1, new Message.Events(List.of(TestChain.decode(Bytes.ofHex(line)))), TestChain.START_MILLIS);
        }

        assertThat(core.ledger().head().hash())
                .hasToString("0xea233bf62d3cdd58b5b5d9a6120953ff39e749dc57688aae11badc26c6252e58");
    }

    @Test
    void version3InstallsItsContractsWithoutRepeatingTheMigration() {
        TestCluster cluster = new TestCluster(4, Protocol.V2);
        Node old = cluster.nodes.getLast();
        old.release = Protocol.V2;
        cluster.startAll().runUntil(() -> cluster.nodes.getFirst().epoch() == 3);
        assertThat(old.core.trouble()).contains("protocol version 3 since epoch 2");

        old.release = Protocol.V3;
        long upgrade = old.start().head().number();
        assertThat(Upgrades.of(old.store, upgrade).code()).containsKey(ContractsV3.BONDS.address());
        assertThat(cluster.chain.blocks.getLast().calls()).isEmpty();
        cluster.follower();
        cluster.assertContinue(cluster.nodes);
    }
}
