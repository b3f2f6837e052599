// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.KeyValueStore;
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
    private static final long NO_PEER = -1;

    private static final int MAX_IDS = EventArchive.MAX_IDS;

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
    private final EventArchive archive;
    private final TransactionPool pool;
    private final Outbox outbox;
    private final Housekeeping housekeeping;
    private final ChainRules rules;
    private final Ledger ledger;
    private final Consensus consensus;
    private final List<Emission> emissions;
    private final Exchange exchange = new Exchange();
    private final CatchingUp catchingUp = new CatchingUp();
    private final Belief belief;
    private final ChainClock clock;
    private final Diagnosis diagnosis;
    private final Certification certification;
    private final EpochPruning pruning;
    private final Set<Long> connected = new HashSet<>();
    /** How far they are, as far as they have said so. */
    private final Map<Long, Message.Standing> peers = new HashMap<>();

    private final Set<EventId> fresh = new HashSet<>();
    private @Nullable Emission emission;
    private long toldMillis;
    private @Nullable String disagreement;
    private long refusedEvents;

    /**
     * Opens the chain in the store, or begins it there, without a slashing-protection record.
     *
     * @param signer null for a node that is no validator
     */
    public ChainCore(Surroundings around, Network network, @Nullable Signer signer, Pace pace, long nowMillis)
            throws WrongChainException {
        this(around, network, new Participation(signer, SigningLog.NONE, pace, false, Protocol.LATEST), nowMillis);
    }

    /** Opens the chain in the store, or begins it there. */
    public ChainCore(Surroundings around, Network network, Participation participation, long nowMillis)
            throws WrongChainException {
        store = around.store;
        archive = new EventArchive(store, around.codec);
        pool = around.pool;
        outbox = around.outbox;
        housekeeping = around.housekeeping;
        rules = network.rules();
        Rollback.finish(store, around.engine, network);
        ledger = Ledger.open(store, around.engine, network.genesis());
        EpochRecord stored = FirstEpoch.of(store, ledger, network);
        EpochRecord epoch = FirstEpoch.afterMissedUpgrade(
                store, ledger.head(), stored, new UpgradeVote(archive, around.engine, stored));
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
        FrameExecution execution = new FrameExecution(store, ledger, around.engine, network, both);
        consensus = new Consensus(around, rules, execution, epoch, participation.supportedVersion());
        consensus.unconfirmed().forEach(event -> taken(event, nowMillis));
        belief = new Belief(consensus.progress().blockMillis(), nowMillis);
        clock = new ChainClock(nowMillis);
        diagnosis = new Diagnosis(store, network, consensus, clock);
        pruning = new EpochPruning(store);
        certification = new Certification(
                around,
                participation.keys().stream().map(Participation.Key::signer).toList());
        emissions = participation.keys().stream()
                .map(key -> new Emission(key, participation, around, consensus, rules, clock))
                .toList();
        emission = electedEmission();
    }

    private @Nullable Emission electedEmission() {
        return emissions.stream()
                .filter(each -> each.self() != null)
                .findFirst()
                .orElse(emission);
    }

    private void taken(SignedEvent event, long nowMillis) {
        pool.taken(consensus.vote().signal().strip(event), nowMillis);
    }

    /** Starts to collect the signatures of a block; {@link Certificate#of} has them once a quorum has answered. */
    public void certify(long block) {
        certification.request(block, Certification.CLIENTS, Certification.MAX_HOPS);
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
        certification.left(peer);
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
                        exchange.want(id, peer, clock.uptimeMillis());
                    }
                });
            case Message.Wanted wanted -> {
                List<SignedEvent> found = archive.find(wanted);
                if (!found.isEmpty()) {
                    outbox.send(peer, new Message.Events(found));
                }
            }
            case Message.SignaturesWanted wanted -> certification.answer(peer, wanted);
            case Message.Signatures signatures -> certification.receive(peer, signatures);
            case Message.AttestationWanted wanted ->
                emissions.forEach(each -> each.attestations().answer(peer, wanted, clock.uptimeMillis()));
            case Message.Attestation attestation ->
                emissions.forEach(each -> each.attestations().receive(peer, attestation));
            case Message.StreamRequest request -> outbox.send(peer, archive.part(request, consensus));
            case Message.StreamPart part -> {
                accept(peer, part.events(), nowMillis);
                if (emission != null) {
                    emission.sync().received(peer, part);
                }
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
        Set<EventId> released = new HashSet<>();
        while (!next.isEmpty()) {
            SignedEvent event = next.removeFirst();
            if (exchange.isWaiting(event.id())) {
                continue;
            }
            int epoch = consensus.epoch().number();
            switch (consensus.acceptAndKeep(event)) {
                case Consensus.Verdict.Member member -> {
                    diagnosis.heard(event);
                    if (emission != null) {
                        emission.heard(event);
                    }
                    if (consensus.epoch().number() != epoch) {
                        nextEpoch();
                    } else {
                        if (consensus.isUnconfirmed(event.id())) {
                            taken(event, nowMillis);
                        }
                        fresh.add(event.id());
                        for (SignedEvent child : exchange.release(event.id())) {
                            released.add(child.id());
                            next.addFirst(child);
                        }
                    }
                }
                case Consensus.Verdict.Incomplete incomplete ->
                    exchange.await(event, incomplete.missing(), peer, clock.uptimeMillis());
                case Consensus.Verdict.OfNoUse ofNoUse -> {
                    // it came twice, or late
                }
                case Consensus.Verdict.Refused refused -> {
                    disagreement = refused.why();
                    refusedEvents++;
                    // An event that waited for its parents may have come from another peer.
                    if (refused.isInvalid() && !released.contains(event.id())) {
                        outbox.penalize(peer, refused.why());
                    }
                }
            }
        }
    }

    private void nextEpoch() {
        emission = electedEmission();
        exchange.clear();
        fresh.clear();
        pool.releaseAll();
    }

    /** To be called every few milliseconds. */
    public void tick(long nowMillis) {
        clock.advance(nowMillis, consensus.progress());
        diagnosis.look(ledger.head().number());
        boolean isClaimed = isAnyPeerAhead();
        belief.look(isClaimed, consensus.progress().blockMillis(), nowMillis);
        if (!isClaimed || !belief.holds()) {
            speak();
        }
        if (nowMillis - toldMillis >= STANDING_MILLIS || nowMillis < toldMillis) {
            toldMillis = nowMillis;
            connected.forEach(peer -> outbox.send(peer, standing()));
            pool.tidy(nowMillis, BaseFee.of(rules, consensus.progress().excessGas()));
            tell();
            housekeeping.run(store, ledger, consensus.epoch().number());
            pruning.run();
            if (emission != null) {
                accept(NO_PEER, emission.protection().missing(), nowMillis);
            }
            certification.request(consensus.epoch().anchorBlock(), Certification.EPOCH_ENDS, Certification.MAX_HOPS);
            certification.round(peers);
        }
        if (consensus.isOutdated()) {
            return;
        }
        exchange.questions(connected, clock.uptimeMillis())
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

    private void speak() {
        if (emission == null || diagnosis.stop() != null) {
            return;
        }
        int epoch = consensus.epoch().number();
        Optional<SignedEvent> event = emission.speak(peers);
        event.ifPresent(diagnosis::heard);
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
        boolean isBehind = isBehind();
        boolean isStarting = isBehind || clock.uptimeMillis() <= InitialSync.PATIENCE_MILLIS + STANDING_MILLIS;
        String obstacle = emission == null || isStarting ? null : emission.obstacle();
        return Stream.of(
                        diagnosis.stop(),
                        emission == null ? null : emission.restraint(),
                        consensus.split(),
                        isBehind ? catchingUp.trouble(consensus.epoch()) : null,
                        obstacle == null ? null : "this validator does not sign, because " + obstacle,
                        diagnosis.halt(connected.size()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    public Condition condition() {
        return diagnosis.condition();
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
