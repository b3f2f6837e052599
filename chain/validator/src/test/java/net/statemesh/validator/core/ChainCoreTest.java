// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.genesis.DevNetwork;
import org.junit.jupiter.api.Test;

class ChainCoreTest {
    private static final long START = TestChain.START_MILLIS;

    @Test
    void validatorAlonePutsPaymentsIntoBlocks() throws Exception {
        TestChain chain = new TestChain(1);
        InMemoryStore store = new InMemoryStore();
        ChainCore core = chain.core(store, 0, (peer, message) -> {}, START);
        for (int nonce = 0; nonce < 10; nonce++) {
            core.submit(TestChain.payment(nonce, 100), START);
        }
        long now = START;
        while (core.ledger().head().number() == 0 && now < START + 1_000) {
            now += 5;
            core.tick(now);
        }
        assertThat(now - START).isLessThan(200);
        assertThat(chain.blocks.getFirst().transactions()).hasSize(10);
        StoredWorld world = new StoredWorld(store, StoredWorld.HEAD);
        assertThat(world.account(new Address(0, 0, 0xbeef)).balance()).isEqualTo(Word.of(1_000));
    }

    @Test
    void peersTransactionThatNoBlockCouldHaveIsNotKept() throws Exception {
        TestChain chain = new TestChain(1);
        ChainCore core = chain.core(new InMemoryStore(), 0, (peer, message) -> {}, START);
        Word fee = Word.of(2_000_000_000L);
        long gas = chain.network.rules().blockGasLimit() + 1;
        Bytes tooMuchGas = new TransactionDraft(
                        DevNetwork.CHAIN_ID, 0, fee, fee, gas, Optional.of(Address.ZERO), Word.ZERO, Bytes.EMPTY)
                .sign(TestChain.CLIENT);
        core.receive(
                1,
                new Message.Transactions(List.of(
                        SignedTransaction.read(tooMuchGas, chain.engine().checks()))),
                START);
        // it offers less, and could not replace the other one
        SignedTransaction payment = TestChain.payment(0, 100);
        core.submit(payment, START);
        for (long now = START; now < START + 200; now += 5) {
            core.tick(now);
        }
        assertThat(chain.blocks.getFirst().transactions()).containsExactly(payment);
    }

    @Test
    void epochsEndAndTheNextOnesGoOnAfterARestart() throws Exception {
        TestChain chain = new TestChain(1);
        InMemoryStore store = new InMemoryStore();
        ChainCore core = chain.core(store, 0, (peer, message) -> {}, START);
        long now = START;
        for (int i = 0; i < 20_000; i++) {
            now += 10;
            core.tick(now);
            if (i % 7_000 == 6_999) {
                long head = core.ledger().head().number();
                core = chain.core(store, 0, (peer, message) -> {}, now);
                assertThat(core.ledger().head().number()).isEqualTo(head);
            }
        }
        assertThat(core.trouble()).isNull();
        assertThat(core.epoch().number()).isEqualTo(4);
        assertThat(core.ledger().head().number()).isBetween(45L, 60L);
    }

    @Test
    void whoLacksTheEndOfAnEpochIsSentNoMoreThanThat() throws Exception {
        List<Message> sent = new ArrayList<>();
        ChainCore core = new TestChain(1).core(new InMemoryStore(), 0, (peer, message) -> sent.add(message), START);
        long now = START;
        while (core.epoch().number() == 1) {
            now += 10;
            core.tick(now);
        }
        List<SignedEvent> all = eventsFor(core, Map.of(), sent, now);
        long creator = all.getFirst().event().creator();
        List<SignedEvent> end = eventsFor(core, Map.of(creator, all.size() - 3), sent, now);
        assertThat(end)
                .extracting(SignedEvent::id)
                .isEqualTo(all.subList(all.size() - 3, all.size()).stream()
                        .map(SignedEvent::id)
                        .toList());
    }

    private static List<SignedEvent> eventsFor(
            ChainCore core, Map<Long, Integer> known, List<Message> sent, long nowMillis) {
        core.receive(1, new Message.StreamRequest(1, new EventId(0, 0, 0, 0), known), nowMillis);
        return ((Message.StreamPart) sent.removeLast()).events();
    }

    @Test
    void nodeThatWentBackToAnEpochComesToTheSameBlocks() throws Exception {
        TestChain chain = new TestChain(1);
        InMemoryStore store = new InMemoryStore();
        ChainCore core = chain.core(store, 0, (peer, message) -> {}, START);
        long now = START;
        for (int i = 0; i < 13_000; i++) {
            now += 10;
            if (i % 1_000 == 0) {
                core.submit(TestChain.payment(i / 1_000, 5), now);
            }
            core.tick(now);
        }
        long head = core.ledger().head().number();
        long anchor = ChainRecords.epoch(store, 2).anchorBlock();
        assertThat(core.epoch().number()).isEqualTo(3);
        assertThat(Rollback.toEpoch(store, chain.engine(), chain.network, 2)).isEqualTo(anchor);
        assertThatThrownBy(() -> Rollback.toEpoch(store, chain.engine(), chain.network, 3))
                .hasMessageContaining("accepted: 1 to 2");
        chain.blocks.clear();
        ChainCore again = chain.core(store, 0, (peer, message) -> {}, now);
        // the events of the second epoch lead to the same blocks, and the third one begins anew
        assertThat(again.epoch().number()).isEqualTo(3);
        assertThat(again.ledger().head().number()).isBetween(anchor + 10, head);
        assertThat(again.trouble()).isNull();
    }

    @Test
    void nodeWhosePeersHaveOtherBlocksSaysSo() throws Exception {
        TestChain theirs = new TestChain(4, "another");
        ChainCore core = new TestChain(4).core(new InMemoryStore(), 0, (peer, message) -> {}, START);
        core.joined(1);
        for (int peer = 1; peer <= 2; peer++) {
            assertThat(core.trouble()).isNull();
            List<Message> said = new ArrayList<>();
            ChainCore other = theirs.core(new InMemoryStore(), peer, (to, message) -> said.add(message), START);
            other.joined(0);
            for (long now = START; now < START + 6_000; now += 100) {
                other.tick(now);
                for (long synced = 8; synced <= 9; synced++) {
                    other.receive(synced, new Message.Standing(1, 0, 0, Word.ZERO), now);
                    other.receive(synced, new Message.StreamPart(1, List.of(), true), now);
                }
            }
            said.stream()
                    .filter(message -> message instanceof Message.Events)
                    .limit(1)
                    .forEach(message -> core.receive(1, message, START + 6_000));
            // one of four may be wrong, and the others go on
            assertThat(core.refusedEvents()).isEqualTo(peer);
            assertThat(core.disagreement()).contains("says that epoch 1 began after block");
        }
        assertThat(core.trouble()).matches("validators with weight \\d+ of \\d+ have other blocks before epoch 1 .*");
    }

    @Test
    void fourValidatorsAgree() throws Exception {
        TestChain chain = new TestChain(4);
        List<ChainCore> cores = new ArrayList<>();
        Deque<Runnable> wire = new ArrayDeque<>();
        long[] now = {START};
        for (int i = 0; i < 4; i++) {
            int self = i;
            cores.add(chain.core(
                    new InMemoryStore(),
                    i,
                    (peer, message) -> wire.add(() -> cores.get((int) peer).receive(self, message, now[0])),
                    START));
        }
        for (int i = 0; i < 4; i++) {
            for (int j = 0; j < 4; j++) {
                if (i != j) {
                    cores.get(i).joined(j);
                }
            }
        }
        for (int nonce = 0; nonce < 50; nonce++) {
            cores.get(nonce % 4).submit(TestChain.payment(nonce, 100), START);
        }
        for (int i = 0; i < 1_000; i++) {
            now[0] += 10;
            cores.forEach(core -> core.tick(now[0]));
            int round = wire.size();
            for (int k = 0; k < round; k++) {
                wire.remove().run();
            }
        }
        long common = cores.stream()
                .mapToLong(core -> core.ledger().head().number())
                .min()
                .orElseThrow();
        assertThat(common).isPositive();
        assertThat(cores.stream().map(core -> core.disagreement())).containsOnlyNulls();
        assertThat(chain.blocks.stream()
                        .filter(block -> block.header().number() == common)
                        .map(block -> block.hash()))
                .hasSize(4)
                .containsOnly(chain.blocks.stream()
                        .filter(block -> block.header().number() == common)
                        .findFirst()
                        .orElseThrow()
                        .hash());
        int payments = chain.blocks.stream()
                .mapToInt(block -> block.transactions().size())
                .sum();
        assertThat(payments).isEqualTo(4 * 50);
    }
}
