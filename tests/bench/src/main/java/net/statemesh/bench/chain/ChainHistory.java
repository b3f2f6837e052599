// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.machine.Parts;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.core.ChainCore;
import net.statemesh.validator.core.Housekeeping;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Pace;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.pool.Accounts;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;
import net.statemesh.validator.store.RocksStore;

/**
 * A long past for validators that have not started yet: the node's own cores write it into their stores, in this process and with a clock that
 * waits for nobody.
 */
final class ChainHistory {
    private static final long ROUND_MILLIS = 40;
    /** So much that behind one payment, which uses 21,000, there is no room for another: each has a block to itself. */
    private static final long GAS = 99_980_000;

    private static final Word MAX_FEE = Word.of(2_000_000_000);
    private static final int FIRST_KEY = 5_000_000;

    private final List<SigningKey> payers = new ArrayList<>();
    private final List<ChainCore> cores = new ArrayList<>();
    /** What has been sent to each core and not been read. */
    private final List<Queue<Runnable>> inboxes = new ArrayList<>();

    private final Engine reader;
    private long nowMillis;

    private ChainHistory(Network network) {
        reader = ValidatorNode.engine(network);
        nowMillis = network.genesis().timestampSeconds() * 1000;
    }

    /** Accounts that must have money from the beginning. */
    static List<Address> accounts(int validators) {
        return java.util.stream.IntStream.range(0, validators)
                .mapToObj(i -> key(i).address())
                .toList();
    }

    private static SigningKey key(int validator) {
        return SigningKey.of(Word.of(FIRST_KEY + validator));
    }

    /** After how many seconds at most so many blocks are there, by the clock of the chain. */
    static long seconds(long blocks) {
        return blocks / 20 + 60;
    }

    /** Writes at least so many blocks into the stores of validators that do not run. */
    static void write(ChainNodes nodes, long blocks)
            throws IOException, WrongChainException, InvalidTransactionException, RefusedTransactionException {
        Network network = NetworkFile.read(nodes.description()).network();
        ChainHistory history = new ChainHistory(network);
        try (Parts stores = new Parts()) {
            for (ChainNode node : nodes.validators()) {
                history.add(node.folder(), network, stores);
            }
            history.run(blocks);
        }
    }

    private void add(Path folder, Network network, Parts stores) throws IOException, WrongChainException {
        int self = cores.size();
        payers.add(key(self));
        inboxes.add(new ConcurrentLinkedQueue<>());
        KeyValueStore store = stores.keep(RocksStore.open(folder.resolve(ValidatorNode.STORE)));
        Engine engine = ValidatorNode.engine(network);
        TransactionPool pool = new TransactionPool(PoolLimits.DEFAULT, Accounts.of(store));
        cores.add(new ChainCore(
                new ChainCore.Surroundings(
                        new HastyStore(store),
                        engine,
                        new EventCodec(
                                encoded -> SignedTransaction.read(encoded, engine.checks()),
                                SignatureRecovery.fastest()),
                        pool,
                        (peer, message) -> inboxes.get((int) peer)
                                .add(() -> cores.get((int) peer).receive(self, message, nowMillis)),
                        new Nobody(),
                        Housekeeping.KEEP_ALL),
                network,
                Signer.of(KeyFile.readOrMake(ChainNodes.key(folder))),
                new Pace(ROUND_MILLIS, 3 * ROUND_MILLIS, 0),
                nowMillis));
    }

    private void run(long blocks) throws InvalidTransactionException, RefusedTransactionException {
        for (int i = 0; i < cores.size(); i++) {
            for (int j = 0; j < cores.size(); j++) {
                if (i != j) {
                    cores.get(i).joined(j);
                }
            }
        }
        for (long nonce = 0; cores.getFirst().ledger().head().number() < blocks; nonce++) {
            nowMillis += ROUND_MILLIS;
            for (int i = 0; i < cores.size(); i++) {
                cores.get(i).submit(payment(payers.get(i), nonce), nowMillis);
            }
            cores.parallelStream().forEach(core -> core.tick(nowMillis));
            while (!inboxes.stream().allMatch(Queue::isEmpty)) {
                inboxes.parallelStream().forEach(ChainHistory::read);
            }
        }
    }

    private static void read(Queue<Runnable> inbox) {
        for (Runnable next = inbox.poll(); next != null; next = inbox.poll()) {
            next.run();
        }
    }

    private SignedTransaction payment(SigningKey payer, long nonce) throws InvalidTransactionException {
        Bytes encoded = new TransactionDraft(
                        DevNetwork.CHAIN_ID,
                        nonce,
                        Word.ZERO,
                        MAX_FEE,
                        GAS,
                        Optional.of(new Address(0, 0, nonce % 10_000 + 1_000_000)),
                        Word.ONE,
                        Bytes.EMPTY)
                .sign(payer);
        return SignedTransaction.read(encoded, reader.checks());
    }

    private static final class Nobody implements BlockListener {
        @Override
        public void appended(ExecutedBlock block) {
            // nobody waits for it
        }

        @Override
        public void skipped(List<ExecutedBlock.Skipped> transactions) {
            // the pool hears of them
        }
    }
}
