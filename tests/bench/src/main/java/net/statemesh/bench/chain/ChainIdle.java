// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerTask;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.Table;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.core.ChainCore;
import net.statemesh.validator.core.Housekeeping;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Pace;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.pool.Accounts;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.TransactionPool;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Evaluation;

/**
 * Measures the keys and values, before compression, of a local zone's idle chain: one validator and three Time Towers, in virtual time. It keeps
 * a hundredth of a new zone's history, and runs until the ring of 8,191 block hashes is full.
 */
public final class ChainIdle implements Benchmark {
    private static final Housekeeping RETENTION = new Housekeeping(100, 15, 600);
    private static final List<Integer> MEASURED_BLOCKS = List.of(1_000, 8_400, 9_600);
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long TICK_MILLIS = 100;

    /** The size of a proof does not depend on the number of squarings. */
    private static final int SQUARINGS = 10;

    @Override
    public String name() {
        return "chain-idle";
    }

    @Override
    public void run(Figures out) throws Exception {
        Zone zone = new Zone();
        for (int block : MEASURED_BLOCKS) {
            while (zone.core.ledger().head().number() < block) {
                zone.slot();
            }
            out.figure("chain-idle-age-at-" + block, (zone.nowMillis - START_MILLIS) / 60e3, "min");
            out.figure("chain-idle-size-at-" + block, sizeBytes(zone.store) / 1024.0, "KiB");
        }
        out.figure(
                "chain-idle-tower-height",
                (double) zone.tower(zone.operators.getFirst()).height(),
                "proofs");
    }

    private static long sizeBytes(InMemoryStore store) {
        long[] bytes = {0};
        for (Table table : Table.values()) {
            store.scan(table, new byte[0], null, (key, value) -> {
                bytes[0] += key.length + value.length;
                return true;
            });
        }
        return bytes[0];
    }

    private static final class Zone implements BlockListener {
        final List<SigningKey> operators =
                Stream.of(2, 3, 4).map(secret -> SigningKey.of(Word.of(secret))).toList();
        final InMemoryStore store = new InMemoryStore();
        final Engine engine;
        final ChainCore core;
        final TowerViews views;
        final Discriminant discriminant;
        long nowMillis = START_MILLIS;

        Zone() throws Exception {
            SigningKey validator = SigningKey.of(Word.ONE);
            NetworkDescription usual = DevNetwork.of(
                    "idle",
                    START_MILLIS / 1000,
                    List.of(validator.address()),
                    operators.stream().map(SigningKey::address).toList());
            TowerRules rules = new TowerRules(5, 2, 6, 5_000, 5_000, 1, 100, 17_280, SQUARINGS, Word.ONE, Word.ONE);
            Network network = usual.with(usual.rules(), new NetworkDescription.Towers(512, DevNetwork.coins(1), rules))
                    .startingAt(Protocol.LATEST)
                    .network();
            engine = ValidatorNode.engine(network);
            EventCodec codec = new EventCodec(
                    encoded -> SignedTransaction.read(encoded, engine.checks()), SignatureRecovery.fastest());
            TransactionPool pool = new TransactionPool(PoolLimits.DEFAULT, Accounts.of(store));
            core = new ChainCore(
                    new ChainCore.Surroundings(store, engine, codec, pool, (_, _) -> {}, this, RETENTION),
                    network,
                    Signer.of(validator),
                    Pace.DEFAULT,
                    nowMillis);
            views = new TowerViews(input -> core.ledger().ask(SystemContracts.TIME_TOWERS.address(), input));
            discriminant = views.discriminant();
            for (SigningKey key : operators) {
                send(
                        key,
                        0,
                        Word.ONE,
                        TowerCalls.register(
                                DevNetwork.CHAIN_ID, key.address(), "idle", "node-" + operators.indexOf(key), key));
            }
            pass(5_000);
        }

        /** Each proof gets a block of its own. */
        void slot() throws Exception {
            for (SigningKey key : operators) {
                Tower tower = tower(key);
                if (tower.lastSlot() < views.clock().slot()) {
                    TowerTask task = TowerTask.after(tower, discriminant, SQUARINGS);
                    Evaluation evaluation = Evaluation.start(task.statement(), Backend.JAVA);
                    evaluation.advance(SQUARINGS);
                    send(
                            key,
                            tower.height() + 1,
                            Word.ZERO,
                            TowerCalls.submit(task, evaluation.prove().finish()));
                }
                pass(1_000);
            }
            pass(2_000);
        }

        Tower tower(SigningKey key) {
            return views.towerOf(key.address()).orElseThrow();
        }

        private void pass(long millis) {
            for (long end = nowMillis + millis; nowMillis < end; nowMillis += TICK_MILLIS) {
                core.tick(nowMillis);
            }
        }

        private void send(SigningKey key, long nonce, Word value, Bytes input) throws Exception {
            TransactionDraft draft = new TransactionDraft(
                    DevNetwork.CHAIN_ID,
                    nonce,
                    Word.ZERO,
                    Word.of(5_000_000_000L),
                    2_000_000,
                    Optional.of(SystemContracts.TIME_TOWERS.address()),
                    value,
                    input);
            core.submit(SignedTransaction.read(draft.sign(key), engine.checks()), nowMillis);
        }

        @Override
        public void appended(ExecutedBlock block) {
            if (!block.receipts().stream().allMatch(Receipt::isSuccess)) {
                throw new IllegalStateException(
                        "a transaction failed in block " + block.header().number());
            }
        }

        @Override
        public void skipped(List<ExecutedBlock.Skipped> transactions) {
            if (!transactions.isEmpty()) {
                throw new IllegalStateException("transactions were skipped: " + transactions);
            }
        }
    }
}
