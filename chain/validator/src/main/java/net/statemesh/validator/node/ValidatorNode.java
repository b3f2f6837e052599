// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.precompile.VdfVerification;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.machine.Parts;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.core.ChainCore;
import net.statemesh.validator.core.Housekeeping;
import net.statemesh.validator.core.Message;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Outbox;
import net.statemesh.validator.core.Participation;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.event.TransactionReading;
import net.statemesh.validator.gossip.NodeKey;
import net.statemesh.validator.gossip.PeerNetwork;
import net.statemesh.validator.pool.Accounts;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;
import net.statemesh.validator.store.RocksStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running chain node, which connects the store, the pool, the core thread and the peer network. Any thread may use
 * it. Only the core thread may write to the store.
 */
public final class ValidatorNode implements AutoCloseable {
    private static final Precompiles ETHEREUMS = EthereumPrecompiles.cancun();
    private static final Logger LOG = LoggerFactory.getLogger(ValidatorNode.class);
    /** The store's directory in the node's folder. */
    public static final String STORE = "store";

    private static final long CODE_CACHE_BYTES = 64L << 20;
    private static final int LARGE_MESSAGE_BYTES = 256 << 10;

    private final Parts parts;
    private final NodeSettings settings;
    private final SignatureRecovery recovery = SignatureRecovery.fastest();
    private final SenderChecks checks;
    private final RocksStore store;
    private final TransactionPool pool;
    private final List<BlockListener> listeners = new CopyOnWriteArrayList<>();
    private final CoreThread core;
    private final PeerNetwork peers;
    private volatile NodeStatus status;

    private ValidatorNode(NodeSettings settings, Parts parts) throws IOException, WrongChainException {
        this.parts = parts;
        this.settings = settings;
        checks = new SenderChecks(settings.network().genesis().chainId(), false, recovery);
        BlstLibrary.load();
        store = parts.keep(RocksStore.open(settings.folder().resolve(STORE)));
        pool = new TransactionPool(PoolLimits.DEFAULT, Accounts.of(store));
        NodeKey key = NodeKey.in(settings.folder());
        TransactionReading reading = this::read;
        EventCodec codec = new EventCodec(reading, recovery);

        Translator translator = parts.keep(new Translator());
        Engine engine = engine(settings.network(), translator.codes(CODE_CACHE_BYTES));
        Ledger.open(store, engine, settings.network().genesis());
        Word genesis = Ledger.hash(store, 0);
        List<Participation.Key> keys = new ArrayList<>();
        if (settings.signingKey() != null) {
            keys.add(withRecord(settings.signingKey(), settings.recordBeside(), genesis));
        }
        if (settings.nextKey() != null) {
            keys.add(withRecord(settings.nextKey().key(), settings.nextKey().recordBeside(), genesis));
        }
        boolean hasPeers = settings.peers().stream().anyMatch(peer -> !peer.id().equals(key.id()));
        ChainCore state = new ChainCore(
                new ChainCore.Surroundings(
                        store,
                        engine,
                        codec,
                        pool,
                        new ToPeers(),
                        new Announcement(),
                        new Housekeeping(settings.statesKept(), settings.epochsKept(), settings.blocksKept())),
                settings.network(),
                new Participation(keys, settings.pace(), hasPeers, Protocol.LATEST),
                System.currentTimeMillis());
        status = NodeStatus.of(state);
        Snapshots snapshots = new Snapshots(
                store,
                settings.folder().resolve(Snapshots.FOLDER),
                settings.snapshotEpochs(),
                state.epoch().number());
        StatusLog statusLog = new StatusLog();
        core = parts.keep(new CoreThread(state, chain -> {
            status = NodeStatus.of(chain);
            statusLog.look(status);
            snapshots.look(chain.epoch().number());
        }));
        peers = parts.keep(new PeerNetwork(
                key,
                codec,
                reading,
                genesis,
                settings.gossip(),
                settings.advertised(),
                settings.peers(),
                new ToCore(),
                settings.folder().resolve(PeerNetwork.SAVED_ADDRESSES)));

        core.start();
        LOG.info(
                "event=chain-node-started head={} epoch={}",
                state.ledger().head().number(),
                state.epoch().number());
    }

    private Participation.Key withRecord(SigningKey key, Path recordBeside, Word genesis) throws IOException {
        return new Participation.Key(
                Signer.of(key), parts.keep(SigningLogFile.open(SigningLogFile.beside(recordBeside, genesis))));
    }

    /** Opens or creates the chain in the folder and starts the node. */
    public static ValidatorNode start(NodeSettings settings) throws IOException, WrongChainException {
        Parts parts = new Parts();
        try {
            return new ValidatorNode(settings, parts);
        } catch (IOException | WrongChainException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** Returns a new engine, for use by one thread. */
    public Engine engine() {
        return engine(settings.network());
    }

    public static Engine engine(Network network) {
        return engine(network, new CodeCache(CODE_CACHE_BYTES));
    }

    private static Engine engine(Network network, CodeCache codes) {
        long chainId = network.genesis().chainId();
        Network.Towers towers = network.towers();
        VdfVerification proofs = new VdfVerification(towers == null ? List.of() : List.of(towers.discriminant()));
        return new Engine(
                chainId,
                new SenderChecks(chainId, false, SignatureRecovery.fastest()),
                ETHEREUMS.with(VdfVerification.ADDRESS, proofs),
                codes);
    }

    /** Reuses a pooled transaction, because most arrive several times and sender recovery is expensive. */
    private SignedTransaction read(Bytes encoded) throws InvalidTransactionException {
        var known = pool.find(Keccak256.hash(encoded.shared()));
        return known.isPresent() ? known.get() : SignedTransaction.read(encoded, checks);
    }

    /**
     * Adds a local client's transaction to the pool. It runs on the calling thread. The caller checks the size, the gas
     * limit and the minimum fee.
     */
    public void submit(Transaction transaction, Bytes encoded)
            throws InvalidTransactionException, RefusedTransactionException {
        pool.add(SignedTransaction.of(transaction, encoded, checks), System.currentTimeMillis(), true);
    }

    /** Adds a listener. It is called on the core thread and must not block. */
    public void listen(BlockListener listener) {
        listeners.add(listener);
    }

    public void stopListening(BlockListener listener) {
        listeners.remove(listener);
    }

    public KeyValueStore store() {
        return store;
    }

    public TransactionPool pool() {
        return pool;
    }

    public PeerNetwork peers() {
        return peers;
    }

    public NodeSettings settings() {
        return settings;
    }

    /** Returns the status that the core thread last published. */
    public NodeStatus status() {
        return status;
    }

    /** Completes exceptionally if the core fails. The process must then restart. */
    public CompletableFuture<Void> failure() {
        return core.failure();
    }

    /** Starts to collect the signatures of a block's certificate, unless the core is overloaded. */
    void certify(long block) {
        core.offer((chain, now) -> chain.certify(block));
    }

    /** The core sends nothing before its thread starts, and the peers are set by then. */
    private final class ToPeers implements Outbox {
        @Override
        public void send(long peer, Message message) {
            peers.send(peer, message);
        }

        @Override
        public void penalize(long peer, String reason) {
            peers.penalize(peer, reason);
        }
    }

    private final class Announcement implements BlockListener {
        @Override
        public void appended(ExecutedBlock block) {
            listeners.forEach(each -> each.appended(block));
        }

        @Override
        public void skipped(List<ExecutedBlock.Skipped> transactions) {
            listeners.forEach(each -> each.skipped(transactions));
        }
    }

    private final class ToCore implements PeerNetwork.Hearer {
        @Override
        public void joined(long peer) {
            enqueue((chain, now) -> chain.joined(peer));
        }

        @Override
        public void received(long peer, Message message) throws InterruptedException {
            core.put((chain, now) -> chain.receive(peer, message, now));
        }

        /** Blocks on large or expensive messages, so that each peer has at most one of them in the shared queue. */
        @Override
        public void received(long peer, Message message, int bytes) throws InterruptedException {
            if (bytes > LARGE_MESSAGE_BYTES
                    || message instanceof Message.StreamRequest
                    || message instanceof Message.Wanted
                    || message instanceof Message.SignaturesWanted) {
                core.putAndWait((chain, now) -> chain.receive(peer, message, now));
            } else {
                received(peer, message);
            }
        }

        @Override
        public void left(long peer) {
            enqueue((chain, now) -> chain.left(peer));
        }

        private void enqueue(CoreThread.Work work) {
            try {
                core.put(work);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
