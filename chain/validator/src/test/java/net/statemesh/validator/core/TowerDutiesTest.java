// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerTask;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Evaluation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A validator alone in virtual time, whose blocks are so small that a judgement needs several. */
@Tag("slow")
class TowerDutiesTest {
    private static final Address TOWERS = SystemContracts.TIME_TOWERS.address();
    private static final String ZONE = "eu-1";
    private static final List<SigningKey> OPERATORS = IntStream.range(100, 200)
            .mapToObj(secret -> SigningKey.of(Word.of(secret)))
            .toList();
    private static final SigningKey DILIGENT = OPERATORS.getFirst();

    private final TestChain chain = new TestChain(
            1,
            "towers",
            OPERATORS.stream().map(SigningKey::address).toList(),
            usual -> usual.with(
                    new ChainRules(60_000, Long.MAX_VALUE, 1_500_000, 4_000, 100_000_000, Word.ONE, Word.ONE),
                    new NetworkDescription.Towers(
                            512,
                            Word.of(1_000),
                            new TowerRules(5, 2, 6, 5_000, 5_000, 1, 2, 1_000, 10, Word.ONE, Word.ONE))));
    private final InMemoryStore store = new InMemoryStore();
    private long now = TestChain.START_MILLIS;
    private ChainCore core;
    private long nonce;

    @BeforeEach
    void start() throws Exception {
        core = chain.core(store, 0, (peer, message) -> {}, now);
    }

    private TowerViews views() {
        return new TowerViews(input -> core.ledger().ask(TOWERS, input));
    }

    private void send(SigningKey key, long itsNonce, Bytes input) throws Exception {
        Bytes signed = new TransactionDraft(
                        DevNetwork.CHAIN_ID,
                        itsNonce,
                        Word.ZERO,
                        Word.of(100),
                        500_000,
                        Optional.of(TOWERS),
                        Word.ZERO,
                        input)
                .sign(key);
        core.submit(SignedTransaction.read(signed, chain.engine().checks()), now);
    }

    private void register(List<SigningKey> operators) throws Exception {
        for (SigningKey key : operators) {
            send(key, 0, TowerCalls.register(DevNetwork.CHAIN_ID, key.address(), ZONE, "node", key));
        }
    }

    /** One operator hands in every proof meanwhile. */
    private void live(int seconds) throws Exception {
        for (int second = 0; second < seconds; second++) {
            for (int tick = 0; tick < 100; tick++) {
                now += 10;
                core.tick(now);
            }
            Tower tower = views().towerOf(DILIGENT.address()).orElse(null);
            if (tower != null
                    && tower.height() == nonce
                    && tower.lastSlot() < views().clock().slot()) {
                TowerTask task = TowerTask.after(tower, chain.network.towers().discriminant(), 10);
                Evaluation evaluation = Evaluation.start(task.statement(), Backend.JAVA);
                evaluation.advance(10);
                send(
                        DILIGENT,
                        ++nonce,
                        TowerCalls.submit(task, evaluation.prove().finish()));
            }
        }
    }

    private List<ExecutedBlock> blocksWith(String event) {
        Word topic = Keccak256.hash(event.getBytes(StandardCharsets.US_ASCII));
        return chain.blocks.stream()
                .filter(block -> block.receipts().stream()
                        .flatMap(receipt -> receipt.logs().stream())
                        .anyMatch(log -> log.topics().contains(topic)))
                .toList();
    }

    @Test
    void judgementIsSpreadOverBlocksWhoseReceiptsHaveItsEvents() throws Exception {
        register(OPERATORS);
        live(150);

        assertThat(blocksWith("NodeJailed(address,uint32,uint256,uint256,uint256)"))
                .hasSizeGreaterThan(2);
        assertThat(blocksWith("NodeSetElected(bytes32,uint32,string,address[])"))
                .hasSize(2);
        assertThat(views().towersIn(ZONE))
                .hasSize(100)
                .filteredOn(tower -> tower.judgement().sentenceEpochs() == 0)
                .singleElement()
                .matches(views().electionOf(ZONE)::hasElected);
        assertThat(chain.blocks).flatExtracting(ExecutedBlock::receipts).allMatch(Receipt::isSuccess);
    }

    @Test
    void nodeThatDiesAfterEveryBlockOfAJudgementComesToTheSameBlocks() throws Exception {
        register(OPERATORS);
        live(125);
        long last = ChainRecords.epoch(store, 3).anchorBlock();
        Word hash = Ledger.hash(store, last);
        long first = Rollback.toEpoch(store, chain.engine(), chain.network, 2);

        chain.diesAfterEachBlock = true;
        for (long block = first; block < last; block++) {
            assertThatThrownBy(this::start).hasMessage("died");
        }

        assertThat(Ledger.headOf(store).hash()).isEqualTo(hash);
    }

    @ParameterizedTest
    @ValueSource(longs = {86_400_000, -40_000})
    void clockThatJumpsGivesNoSlotsAndJailsNobody(long jumpMillis) throws Exception {
        register(List.of(DILIGENT));
        live(100);
        long slot = views().clock().slot();

        now += jumpMillis;
        live(4);
        assertThat(views().clock().slot()).isBetween(slot, slot + 2);
        live(140);

        assertThat(blocksWith("NodeJailed(address,uint32,uint256,uint256,uint256)"))
                .isEmpty();
        assertThat(views().electionOf(ZONE)).matches(election -> election.epoch() >= 3 && election.elected() == 1);
    }

    @Test
    void chainOnWhichNobodyBuildsHasNoTransactionsOfItsOwn() throws Exception {
        live(70);

        assertThat(views().clock().epoch()).isOne();
        assertThat(chain.blocks).flatExtracting(ExecutedBlock::transactions).isEmpty();
    }
}
