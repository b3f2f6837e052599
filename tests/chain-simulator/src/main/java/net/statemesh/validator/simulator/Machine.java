// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.List;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.type.Address;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.core.ChainCore;
import net.statemesh.validator.core.Housekeeping;
import net.statemesh.validator.core.Message;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Outbox;
import net.statemesh.validator.core.Pace;
import net.statemesh.validator.core.Participation;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.core.SigningLog;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.MalformedEventException;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.pool.Accounts;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, and the chain's node on it while it runs. */
final class Machine {
    private static final Precompiles PRECOMPILES = EthereumPrecompiles.cancun();
    private static final Pace PACE = new Pace(40, 120, 600);
    /** So short that states and events are forgotten in every world. */
    private static final Housekeeping TIDY = new Housekeeping(8, 2);

    private static final int CODE_BYTES = 1 << 22;
    private static final ThreadLocal<CodeCache> CODES = ThreadLocal.withInitial(() -> new CodeCache(CODE_BYTES));
    private static final EventCodec CODEC = new EventCodec(Payments::read, ToySigner.recovery());

    final int host;
    final ToySigner signer;
    /** Whether another machine signs with the same key. */
    final boolean isTwin;

    /** The newest protocol version of the installed release, from the next start on. */
    int release = Protocol.LATEST;

    long clockErrorMillis;

    /** Whether the slashing-protection record is lost at every start. */
    boolean losesRecord;

    private final SigningLog log;
    private final Network network;
    private final ForgetfulStore store;
    private final Outbox outbox;
    private final Checker checker;
    private @Nullable ChainCore core;
    private TransactionPool pool;

    Machine(
            int host,
            ToySigner signer,
            boolean isTwin,
            Network network,
            ForgetfulStore store,
            Outbox outbox,
            Checker checker) {
        this.host = host;
        this.signer = signer;
        this.isTwin = isTwin;
        this.network = network;
        this.store = store;
        this.outbox = outbox;
        this.checker = checker;
        log = isTwin ? SigningLog.NONE : new WatchedLog(CODEC, checker::violated);
        pool = pool();
    }

    /** Half of the machines keep everything, so that who was away for long can follow. */
    private Housekeeping housekeeping() {
        return host % 2 == 0 ? Housekeeping.KEEP_ALL : TIDY;
    }

    private TransactionPool pool() {
        return new TransactionPool(PoolLimits.DEFAULT, Accounts.of(store));
    }

    boolean isUp() {
        return core != null;
    }

    ForgetfulStore store() {
        return store;
    }

    void start(long nowMillis) {
        if (losesRecord) {
            log.dropOldest(log.events().size());
        }
        pool = pool();
        Engine engine = new Engine(DevNetwork.CHAIN_ID, Payments.CHECKS, PRECOMPILES, CODES.get());
        BlockListener listener = new BlockListener() {
            @Override
            public void appended(ExecutedBlock block) {
                if (!isTwin) {
                    checker.appended(host, block);
                }
            }

            @Override
            public void skipped(List<ExecutedBlock.Skipped> transactions) {
                // the pool hears of them
            }
        };
        guarded(() -> {
            try {
                core = new ChainCore(
                        new ChainCore.Surroundings(store, engine, CODEC, pool, outbox, listener, housekeeping()),
                        network,
                        new Participation(signer, log, PACE, true, release),
                        nowMillis + clockErrorMillis);
            } catch (WrongChainException e) {
                throw new IllegalStateException("the genesis differs from start to start", e);
            }
        });
    }

    /** The node does something, and may die of it. */
    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (ForgetfulStore.Died e) {
            core = null;
        }
    }

    void kill() {
        core = null;
    }

    void tick(long nowMillis) {
        ChainCore running = core;
        if (running != null) {
            guarded(() -> running.tick(nowMillis + clockErrorMillis));
        }
    }

    void receive(long peer, Message message, long nowMillis) {
        ChainCore running = core;
        if (running != null) {
            guarded(() -> running.receive(peer, asRead(message), nowMillis + clockErrorMillis));
        }
    }

    /** Messages travel as objects; events from somebody's disk are read again here, as they are from the wire. */
    private static Message asRead(Message message) {
        return switch (message) {
            case Message.Events events -> new Message.Events(asRead(events.events()));
            case Message.StreamPart part -> new Message.StreamPart(part.epoch(), asRead(part.events()), part.isEnd());
            default -> message;
        };
    }

    private static List<SignedEvent> asRead(List<SignedEvent> events) {
        return events.stream().map(Machine::asRead).toList();
    }

    private static SignedEvent asRead(SignedEvent event) {
        try {
            return event.signer().equals(Address.ZERO) ? CODEC.read(event.encoded()) : event;
        } catch (MalformedEventException e) {
            throw new IllegalStateException("a node sends what no node reads", e);
        }
    }

    void joined(long peer) {
        ChainCore running = core;
        if (running != null) {
            running.joined(peer);
        }
    }

    void left(long peer) {
        ChainCore running = core;
        if (running != null) {
            running.left(peer);
        }
    }

    /** The nonce that a client would use next, as the newest block has it. */
    long nonce(int client) {
        Account account = new StoredWorld(store, StoredWorld.HEAD)
                .account(Payments.KEYS.get(client).address());
        return account == null ? 0 : account.nonce();
    }

    /** A client's next payment, or the same one again. */
    void submit(SignedTransaction transaction, long nowMillis) {
        ChainCore running = core;
        if (running != null) {
            try {
                running.submit(transaction, nowMillis + clockErrorMillis);
            } catch (RefusedTransactionException e) {
                // it is known already, or done
            }
        }
    }

    long block() {
        ChainCore running = core;
        return running == null ? -1 : running.ledger().head().number();
    }

    int epoch() {
        ChainCore running = core;
        return running == null ? 0 : running.epoch().number();
    }

    List<ElectedValidator> elected() {
        ChainCore running = core;
        return running == null ? List.of() : running.epoch().validators();
    }

    boolean seesElected(Address validator) {
        return elected().stream().anyMatch(each -> each.signer().equals(validator));
    }

    int protocolVersion() {
        ChainCore running = core;
        return running == null ? 0 : running.epoch().protocolVersion();
    }

    String trouble() {
        ChainCore running = core;
        return running == null ? "down" : running.trouble() + ", " + running.disagreement();
    }
}
