// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.evm.type.Bytes;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Table;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;
import org.jspecify.annotations.Nullable;

/**
 * A node of the chain as a state machine: messages, transactions and the time go in; messages and blocks come out. One thread at a time, which
 * brings the time. All that must outlive it is in the store.
 */
public final class ChainCore {
    private static final long STANDING_MILLIS = 500;
    private static final int MAX_STREAM_BYTES = 1 << 20;
    /** Most that is read for one part: more would keep this node from its own work. */
    private static final int MAX_READ_BYTES = 16 << 20;

    private static final int MAX_IDS = 1_000;

    /** What the core needs of the world around it. */
    public record Surroundings(
            KeyValueStore store,
            Engine engine,
            EventCodec codec,
            TransactionPool pool,
            Outbox outbox,
            BlockListener listener,
            Housekeeping housekeeping) {}

    private final KeyValueStore store;
    private final EventCodec codec;
    private final TransactionPool pool;
    private final Outbox outbox;
    private final Housekeeping housekeeping;
    private final ChainRules rules;
    private final Ledger ledger;
    private final Consensus consensus;
    private final @Nullable Emission emission;
    private final Exchange exchange = new Exchange();
    private final CatchingUp catchingUp = new CatchingUp();
    private final Belief belief;
    private final Set<Long> connected = new HashSet<>();
    /** How far they are, as far as they have said so. */
    private final Map<Long, Message.Standing> peers = new HashMap<>();

    private final Set<EventId> fresh = new HashSet<>();
    private long toldMillis;
    private @Nullable String disagreement;
    private long refusedEvents;

    /**
     * Opens the chain in the store, or begins it there.
     *
     * @param signer null for a node that is no validator
     */
    public ChainCore(Surroundings around, Network network, @Nullable Signer signer, Pace pace, long nowMillis)
            throws WrongChainException {
        store = around.store;
        codec = around.codec;
        pool = around.pool;
        outbox = around.outbox;
        housekeeping = around.housekeeping;
        rules = network.rules();
        Rollback.finish(store, around.engine, network);
        ledger = Ledger.open(store, around.engine, network.genesis());
        EpochRecord epoch = FirstEpoch.of(store, ledger);
        BlockListener both = new BlockListener() {
            @Override
            public void appended(ExecutedBlock block) {
                pool.included(block.transactions());
                around.listener.appended(block);
            }

            @Override
            public void skipped(List<ExecutedBlock.Skipped> transactions) {
                transactions.forEach(each -> pool.skipped(each.transaction(), each.why()));
                around.listener.skipped(transactions);
            }
        };
        FrameExecution execution = new FrameExecution(
                ledger,
                network.rules(),
                new TowerDuties(ledger, around.engine, network),
                ChainRecords.progress(store),
                both);
        consensus = Consensus.open(store, codec, execution, epoch);
        consensus.unconfirmed().forEach(event -> pool.taken(event.transactions(), nowMillis));
        belief = new Belief(consensus.progress().blockMillis(), nowMillis);
        emission = signer == null ? null : new Emission(signer, consensus, pool, network.rules(), pace, nowMillis);
    }

    /** A peer is there. */
    public void joined(long peer) {
        connected.add(peer);
        outbox.send(peer, standing());
    }

    /** A peer has gone. */
    public void left(long peer) {
        connected.remove(peer);
        peers.remove(peer);
        catchingUp.left(peer);
    }

    /** A client's transaction. */
    public void submit(SignedTransaction transaction, long nowMillis) throws RefusedTransactionException {
        pool.add(transaction, nowMillis, true);
    }

    /** A peer says something. */
    public void receive(long peer, Message message, long nowMillis) {
        switch (message) {
            case Message.Standing standing -> peers.put(peer, standing);
            case Message.Events events -> accept(peer, events.events(), nowMillis);
            case Message.Known known ->
                known.ids().forEach(id -> {
                    if (id.epoch() == consensus.epoch().number() && !consensus.knows(id)) {
                        exchange.want(id, peer, nowMillis);
                    }
                });
            case Message.Wanted wanted -> answer(peer, wanted);
            case Message.StreamRequest request -> outbox.send(peer, part(request));
            case Message.StreamPart part -> {
                accept(peer, part.events(), nowMillis);
                catchingUp
                        .goOn(peer, part, peers.get(peer), consensus.epoch(), consensus.known())
                        .ifPresent(next -> outbox.send(next.getKey(), next.getValue()));
            }
            case Message.Transactions transactions ->
                transactions.transactions().stream().filter(this::couldRun).forEach(each -> {
                    try {
                        pool.add(each, nowMillis, false);
                    } catch (RefusedTransactionException e) {
                        // the peer may know less than this node, or more: its client hears of it there
                    }
                });
        }
    }

    /** What the RPC refuses is not taken from a peer either. */
    private boolean couldRun(SignedTransaction signed) {
        return signed.encoded().size() <= PoolLimits.MAX_TRANSACTION_BYTES
                && Long.compareUnsigned(signed.transaction().gasLimit(), rules.blockGasLimit()) <= 0
                && signed.transaction().maxFeePerGas().compareTo(rules.minBaseFee()) >= 0;
    }

    private void accept(long peer, List<SignedEvent> events, long nowMillis) {
        Deque<SignedEvent> next = new ArrayDeque<>(events);
        while (!next.isEmpty()) {
            SignedEvent event = next.removeFirst();
            if (exchange.isWaiting(event.id())) {
                continue;
            }
            int epoch = consensus.epoch().number();
            switch (consensus.accept(event)) {
                case Consensus.Verdict.Member member -> {
                    consensus.keep(event, Durability.PROCESS);
                    if (emission != null) {
                        emission.heard(event);
                    }
                    if (consensus.epoch().number() != epoch) {
                        nextEpoch();
                    } else {
                        if (consensus.isUnconfirmed(event.id())) {
                            pool.taken(event.transactions(), nowMillis);
                        }
                        fresh.add(event.id());
                        exchange.release(event.id()).forEach(next::addFirst);
                    }
                }
                case Consensus.Verdict.Incomplete incomplete ->
                    exchange.await(event, incomplete.missing(), peer, nowMillis);
                case Consensus.Verdict.OfNoUse ofNoUse -> {
                    // it came twice, or late
                }
                case Consensus.Verdict.Refused refused -> {
                    disagreement = refused.why();
                    refusedEvents++;
                }
            }
        }
    }

    private void nextEpoch() {
        exchange.clear();
        fresh.clear();
        pool.releaseAll();
    }

    private void answer(long peer, Message.Wanted wanted) {
        List<SignedEvent> found = new ArrayList<>();
        long bytes = 0;
        for (EventId id : wanted.ids()) {
            SignedEvent event = stored(id);
            if (event != null) {
                found.add(event);
                bytes += event.encoded().size();
            }
            if (bytes > MAX_STREAM_BYTES || found.size() >= MAX_IDS) {
                break;
            }
        }
        if (!found.isEmpty()) {
            outbox.send(peer, new Message.Events(found));
        }
    }

    private @Nullable SignedEvent stored(EventId id) {
        byte[] encoded = store.get(Table.EVENTS, id.bytes());
        return encoded == null ? null : codec.readHead(Bytes.wrap(encoded));
    }

    private Message.StreamPart part(Message.StreamRequest request) {
        return request.epoch() == consensus.epoch().number() ? runningPart(request) : endedPart(request);
    }

    private Message.StreamPart runningPart(Message.StreamRequest request) {
        List<EventId> missing = consensus.beyond(request.known());
        List<SignedEvent> events = new ArrayList<>();
        long bytes = 0;
        for (EventId id : missing) {
            SignedEvent event = stored(id);
            if (event == null || bytes > MAX_STREAM_BYTES) {
                break; // a parent that is missing would make the rest useless
            }
            events.add(event);
            bytes += event.encoded().size();
        }
        return new Message.StreamPart(request.epoch(), events, events.size() == missing.size());
    }

    /** Without what the other one has already: who was away for a moment at the end of an epoch lacks little of it. */
    private Message.StreamPart endedPart(Message.StreamRequest request) {
        List<SignedEvent> events = new ArrayList<>();
        long[] bytes = {0};
        long[] readBytes = {0};
        boolean isFromBeginning = request.after().epoch() != request.epoch();
        store.scan(
                Table.EVENTS,
                isFromBeginning
                        ? Keys.prefix(request.epoch())
                        : Keys.next(request.after().bytes()),
                Keys.prefix(request.epoch() + 1),
                (key, value) -> {
                    SignedEvent event = codec.readHead(Bytes.wrap(value));
                    readBytes[0] += value.length;
                    boolean isLast = readBytes[0] >= MAX_READ_BYTES;
                    // the last one in any case: the next part begins behind it
                    if (isLast
                            || event.event().seq()
                                    > request.known().getOrDefault(event.event().creator(), 0)) {
                        events.add(event);
                        bytes[0] += value.length;
                    }
                    return !isLast && bytes[0] < MAX_STREAM_BYTES;
                });
        return new Message.StreamPart(
                request.epoch(), events, readBytes[0] < MAX_READ_BYTES && bytes[0] < MAX_STREAM_BYTES);
    }

    /** To be called every few milliseconds. */
    public void tick(long nowMillis) {
        boolean isClaimed = isAnyPeerAhead();
        belief.look(isClaimed, consensus.progress().blockMillis(), nowMillis);
        if (!isClaimed || !belief.holds()) {
            speak(nowMillis);
        }
        if (nowMillis - toldMillis >= STANDING_MILLIS || nowMillis < toldMillis) {
            toldMillis = nowMillis;
            connected.forEach(peer -> outbox.send(peer, standing()));
            pool.tidy(nowMillis, BaseFee.of(rules, consensus.progress().excessGas()));
            tell();
            housekeeping.run(store, ledger, consensus.epoch().number());
        }
        exchange.questions(connected, nowMillis)
                .forEach((peer, ids) ->
                        outbox.send(peer, new Message.Wanted(ids.subList(0, Math.min(MAX_IDS, ids.size())))));
        catchingUp
                .next(
                        peers,
                        consensus.epoch(),
                        consensus.highestLamport(),
                        consensus.known(),
                        exchange.holderOfMany(),
                        nowMillis)
                .ifPresent(question -> outbox.send(question.getKey(), question.getValue()));
    }

    private void speak(long nowMillis) {
        if (emission == null) {
            return;
        }
        int epoch = consensus.epoch().number();
        Optional<SignedEvent> event = emission.speak(nowMillis);
        event.ifPresent(own -> connected.forEach(peer -> outbox.send(peer, new Message.Events(List.of(own)))));
        if (consensus.epoch().number() != epoch) {
            nextEpoch();
        }
    }

    /** Tells peers what they may have missed, and hands transactions on towards validators, if this node is none. */
    private void tell() {
        if (!fresh.isEmpty()) {
            Message.Known known =
                    new Message.Known(fresh.stream().limit(MAX_IDS).toList());
            connected.forEach(peer -> outbox.send(peer, known));
            fresh.clear();
        }
        if (emission == null || emission.self() == null || emission.restraint() != null) {
            List<SignedTransaction> untold = connected.isEmpty() ? List.of() : pool.untold();
            if (!untold.isEmpty()) {
                connected.forEach(peer -> outbox.send(peer, new Message.Transactions(untold)));
            }
        }
    }

    private Message.Standing standing() {
        return new Message.Standing(
                consensus.epoch().number(),
                consensus.highestLamport(),
                ledger.head().number(),
                ledger.head().hash());
    }

    /** Whether a peer has gone further. */
    public boolean isBehind() {
        return isAnyPeerAhead() && !belief.isRefuted(rules.emptyBlockMillis());
    }

    private boolean isAnyPeerAhead() {
        return peers.values().stream()
                .anyMatch(peer -> CatchingUp.isAhead(peer, consensus.epoch(), consensus.highestLamport()));
    }

    /** What keeps this node from its work, in words for people; null as long as all is well. */
    public @Nullable String trouble() {
        if (consensus.halt() != null) {
            return consensus.halt();
        }
        String restraint = emission == null ? null : emission.restraint();
        if (restraint != null) {
            return restraint;
        }
        String split = consensus.split();
        return split == null && isBehind() ? catchingUp.trouble(consensus.epoch()) : split;
    }

    /** The latest event that was refused, and why; null if there was none. */
    public @Nullable String disagreement() {
        return disagreement;
    }

    /** How many events of others were refused since the start. */
    public long refusedEvents() {
        return refusedEvents;
    }

    public EpochRecord epoch() {
        return consensus.epoch();
    }

    /** How far the peers say they are, by peer. */
    public Map<Long, Message.Standing> peers() {
        return Map.copyOf(peers);
    }

    public Ledger ledger() {
        return ledger;
    }
}
