// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.ThreadCost;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.SystemContract;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerTask;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.Precompile;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.precompile.VdfVerification;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrade;
import net.statemesh.ledger.execution.BlockExecution;
import net.statemesh.ledger.execution.BlockPlan;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.store.RocksStore;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.Statement;

/**
 * What 10,000 towers in one zone of 1,000 seats cost a node, at 2048 bits: processor time of execution over RocksDB, and of whole blocks with
 * their state roots. The proofs that let the crowd grow are believed, since real ones would take hours; those that are measured are real.
 */
public final class TowerBenchmark implements Benchmark {
    private static final int TOWERS = Integer.getInteger("statemesh.bench.towers", 10_000);
    private static final int EPOCHS = 3;
    private static final int SLOTS = 4;
    private static final int SUBMISSIONS = 600;

    /** Verification takes as long for any number above a few hundred. */
    private static final int SQUARINGS = 1_000;

    private static final String ZONE = "bench";
    private static final Address CONTRACT = SystemContracts.TIME_TOWERS.address();
    private static final Address CLERK = new Address(1, 0, 0);
    private static final long BLOCK_GAS = 100_000_000;
    private static final long CODE_BYTES = 64 << 20;

    private record Cost(double executionMillis, double blockMillis) {}

    @Override
    public String name() {
        return "towers";
    }

    @Override
    public void run(Figures out) throws Exception {
        List<Address> operators =
                IntStream.range(0, TOWERS).mapToObj(i -> new Address(0, 1, i)).toList();
        try (ChainNodes folders = new ChainNodes(1, NodeJvm.plain(), 0, validators -> describe(validators, operators));
                RocksStore store = RocksStore.open(folders.description().resolveSibling("store"))) {
            Crowd crowd =
                    new Crowd(store, NetworkFile.read(folders.description()).network());
            crowd.register(operators);
            for (int epoch = 1; epoch <= EPOCHS; epoch++) {
                crowd.grow();
                crowd.endEpoch(epoch, out);
            }
            crowd.submit(out);
        }
    }

    private static NetworkDescription describe(List<Address> validators, List<Address> operators) {
        NetworkDescription usual = DevNetwork.of("towers", 1, validators, validators, operators);
        return usual.with(
                usual.rules(),
                new NetworkDescription.Towers(
                        2048,
                        DevNetwork.coins(1),
                        new TowerRules(600, 0, 1, 5_000, 5_000, 1, 1_000, 1_008, SQUARINGS, Word.ONE, Word.ONE)));
    }

    private static final class Believer implements Precompile {
        @Override
        public long gas(Bytes input) {
            return 0;
        }

        @Override
        public Optional<Bytes> run(Bytes input) {
            return Optional.of(Bytes.wrap(Word.ONE.toBytes()));
        }
    }

    private static final class Crowd {
        private final RocksStore store;
        private final Network network;
        private final Engine real;
        private final Discriminant discriminant;
        private final Map<Address, Long> nonces = new HashMap<>();
        private final Random random = new Random(1);
        private Ledger ledger;

        Crowd(RocksStore store, Network network) throws WrongChainException {
            this.store = store;
            this.network = network;
            Engine plain = ValidatorNode.engine(network);
            real = new Engine(
                    plain.chainId(),
                    plain.checks(),
                    plain.precompiles(),
                    new CodeCache(CODE_BYTES, Thread::startVirtualThread));
            ledger = Ledger.open(store, real, network.genesis());
            Map<Address, Bytes> code = ContractsV2.contracts(true).stream()
                    .collect(Collectors.toMap(SystemContract::address, SystemContract::runtimeCode));
            ledger.append(
                    plan(network.migration(), List.of()).with(new Upgrade(Fork.OSAKA, code)), _ -> true, (_, _) -> {});
            discriminant = views().discriminant();
        }

        void register(List<Address> operators) throws InvalidTransactionException {
            List<SignedTransaction> all = new ArrayList<>();
            for (Address operator : operators) {
                all.add(from(
                        operator,
                        TowerCalls.register(
                                real.chainId(),
                                operator,
                                ZONE,
                                "node-" + all.size(),
                                SigningKey.of(operator.toWord()))));
            }
            blocks(TowerCalls.appoint(CLERK), all);
        }

        /** One proof in twenty stays out. */
        void grow() throws WrongChainException, InvalidTransactionException {
            Precompiles believing = real.precompiles()
                    .with(VdfVerification.ADDRESS, new Believer())
                    .with(new Address(0, 0, 5), new Believer());
            ledger = Ledger.open(
                    store, new Engine(real.chainId(), real.checks(), believing, real.codes()), network.genesis());
            Statement any = new Statement(discriminant, discriminant.generator(), 1, new byte[1]);
            for (int slot = 0; slot < SLOTS; slot++) {
                List<SignedTransaction> all = new ArrayList<>();
                for (Tower tower : views().towersIn(ZONE)) {
                    if (random.nextInt(20) > 0) {
                        all.add(from(
                                tower.operator(),
                                TowerCalls.submit(
                                        new TowerTask(tower.height() + 1, tower.tip(), 0, any), new byte[546])));
                    }
                }
                blocks(TowerCalls.beginSlot(), all);
            }
            ledger = Ledger.open(store, real, network.genesis());
        }

        void endEpoch(int epoch, Figures out) throws InvalidTransactionException {
            blocks(TowerCalls.sealEpoch(epoch), List.of());
            List<Cost> costs = new ArrayList<>();
            while (views().clock().isJudging()) {
                costs.add(measure(from(CLERK, TowerCalls.judge(Word.ZERO))));
            }
            out.figure(
                    "towers-epoch-" + epoch + "-execution",
                    costs.stream().mapToDouble(Cost::executionMillis).sum(),
                    "ms");
            out.figure(
                    "towers-epoch-" + epoch + "-whole",
                    costs.stream().mapToDouble(Cost::blockMillis).sum(),
                    "ms");
            out.figure("towers-epoch-" + epoch + "-blocks", costs.size(), "blocks");
            out.figure(
                    "towers-epoch-" + epoch + "-elected",
                    views().electionOf(ZONE).elected(),
                    "towers");
        }

        /** Each in a block of its own. */
        void submit(Figures out) throws InvalidTransactionException {
            blocks(TowerCalls.beginSlot(), List.of());
            List<Tower> towers = views().towersIn(ZONE);
            List<Cost> costs = new ArrayList<>();
            for (int i = 0; i < Math.min(SUBMISSIONS, towers.size()); i++) {
                TowerTask task = TowerTask.after(towers.get(i), discriminant, SQUARINGS);
                Evaluation evaluation = Evaluation.start(task.statement(), Backend.fastest());
                evaluation.advance(SQUARINGS);
                SignedTransaction submission = from(
                        towers.get(i).operator(),
                        TowerCalls.submit(task, evaluation.prove().finish()));
                costs.add(measure(submission));
            }
            out.figure(
                    "towers-submission-execution",
                    Figures.median(
                            costs.stream().mapToDouble(Cost::executionMillis).toArray()),
                    "ms");
            out.figure(
                    "towers-submission-whole",
                    Figures.median(costs.stream().mapToDouble(Cost::blockMillis).toArray()),
                    "ms");
            out.figure("towers-submission-gas", (double) ledger.head().gasUsed(), "gas");
        }

        /** Executes it once for nothing, then as a block. */
        private Cost measure(SignedTransaction transaction) throws InvalidTransactionException {
            long start = ThreadCost.cpuNanos();
            new BlockExecution(
                            real,
                            new Journal(new StoredWorld(store, StoredWorld.HEAD)),
                            BlockExecution.context(real, ledger.head(), Word::of),
                            null)
                    .execute(transaction);
            long executed = ThreadCost.cpuNanos();
            block(List.of(), List.of(transaction));
            return new Cost((executed - start) / 1e6, (ThreadCost.cpuNanos() - executed) / 1e6);
        }

        private TowerViews views() {
            return new TowerViews(input -> ledger.ask(CONTRACT, input));
        }

        /** Signatures are checked before a transaction comes into a block. */
        private SignedTransaction from(Address sender, Bytes input) throws InvalidTransactionException {
            Bytes encoded = new TransactionDraft(
                            real.chainId(),
                            nonces.merge(sender, 1L, Long::sum) - 1,
                            Word.ZERO,
                            Word.ZERO,
                            sender.equals(CLERK) ? BLOCK_GAS : 1_000_000,
                            Optional.of(CONTRACT),
                            Word.ZERO,
                            input)
                    .with(new SigningKey.Signature(0, Word.ONE, Word.ONE));
            return new SignedTransaction(TransactionReader.read(encoded), encoded, sender);
        }

        private void blocks(Bytes systemCall, List<SignedTransaction> transactions) {
            Word minted = systemCall.equals(TowerCalls.beginSlot()) ? DevNetwork.coins(1) : Word.ZERO;
            int taken = block(List.of(new SystemCall(CONTRACT, minted, systemCall)), transactions);
            while (taken < transactions.size()) {
                taken += block(List.of(), transactions.subList(taken, transactions.size()));
            }
        }

        private BlockPlan plan(List<SystemCall> calls, List<SignedTransaction> transactions) {
            return new BlockPlan(
                    1, Address.ZERO, BLOCK_GAS, Word.ZERO, ledger.head().hash(), Bytes.EMPTY, calls, transactions);
        }

        private int block(List<SystemCall> calls, List<SignedTransaction> transactions) {
            ExecutedBlock block = ledger.append(plan(calls, transactions), _ -> true, (_, _) -> {});
            if (!block.skipped().isEmpty() || !block.receipts().stream().allMatch(Receipt::isSuccess)) {
                throw new IllegalStateException("block " + block.header().number() + " has refused a transaction");
            }
            return block.taken();
        }
    }
}
