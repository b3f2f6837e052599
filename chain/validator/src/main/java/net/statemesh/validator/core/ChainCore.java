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
 * A chain node as a state machine. Its inputs are peer messages, transactions and the time, and its outputs are
 * messages and blocks.
 *
 * <p>{@link #receive} passes events to {@link Consensus}, which validates and stores them and executes the blocks of
 * decided frames. An event with missing parents waits in {@link EventFetcher}. {@link #tick} does the timed work: it
 * lets {@link Emission} sign this validator's next event, unless a peer claims to be ahead and {@link SyncClaimTrust}
 * believes it, and requests missing events by ID or in bulk. Every 500 ms it also sends this node's status to peers,
 * tidies the pool and prunes history.
 *
 * <p>Sealing an epoch discards the waiting events and makes unconfirmed transactions available again. The chain's
 * durable state is in the store, and the constructor resumes by replaying the current epoch's events.
 *
 * <p>The class has no threads and is not thread-safe. One thread makes all calls and supplies the time, so a simulation
 * can run it in virtual time. The listener and the outbox are called on that thread.
 */
public final class ChainCore {
    private static final long STANDING_MILLIS = 500;
    private static final long NO_PEER = -1;

    private static final int MAX_IDS = EventArchive.MAX_IDS;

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
    private final EventFetcher fetcher = new EventFetcher();
    private final BulkSync bulkSync = new BulkSync();
    private final SyncClaimTrust claimTrust;
    private final ChainClock clock;
    private final Diagnosis diagnosis;
    private final Certification certification;
    private final EpochPruning pruning;
    private final Set<Long> connected = new HashSet<>();
    /** The last status that each peer reported. */
    private final Map<Long, Message.Standing> peers = new HashMap<>();

    private final Set<EventId> unannounced = new HashSet<>();
    private @Nullable Emission emission;
    private long announcedMillis;
    private @Nullable String disagreement;
    private long refusedEvents;

    /**
     * Opens or creates the chain in the store, without a slashing-protection record.
     *
     * @param signer null if the node does not validate
     */
    public ChainCore(Surroundings around, Network network, @Nullable Signer signer, Pace pace, long nowMillis)
            throws WrongChainException {
        this(around, network, new Participation(signer, SigningLog.NONE, pace, false, Protocol.LATEST), nowMillis);
    }

    /** Opens or creates the chain in the store. */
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
        claimTrust = new SyncClaimTrust(consensus.progress().blockMillis(), nowMillis);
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

    /** Starts to collect the signatures of a block. {@link Certificate#of} has them once a quorum has responded. */
    public void certify(long block) {
        certification.request(block, Certification.CLIENTS, Certification.MAX_HOPS);
    }

    /** Registers a newly connected peer and sends it this node's status. */
    public void joined(long peer) {
        connected.add(peer);
        outbox.send(peer, standing());
    }

    public void left(long peer) {
        connected.remove(peer);
        peers.remove(peer);
        bulkSync.left(peer);
        certification.left(peer);
    }

    /** Adds a local client's transaction to the pool. */
    public void submit(SignedTransaction transaction, long nowMillis) throws RefusedTransactionException {
        pool.add(transaction, nowMillis, true);
    }

    /** Handles an untrusted message. Decoding must have recovered the signers of its events and transactions. */
    public void receive(long peer, Message message, long nowMillis) {
        switch (message) {
            case Message.Standing standing -> peers.put(peer, standing);
            case Message.Events events -> accept(peer, events.events(), nowMillis);
            case Message.Known known ->
                known.ids().forEach(id -> {
                    if (id.epoch() == consensus.epoch().number() && !consensus.knows(id)) {
                        fetcher.want(id, peer, clock.uptimeMillis());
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
                bulkSync.goOn(peer, part, peers.get(peer), consensus.epoch(), consensus.known())
                        .ifPresent(next -> outbox.send(next.getKey(), next.getValue()));
            }
            case Message.Transactions transactions ->
                transactions.transactions().stream().filter(this::couldRun).forEach(each -> {
                    try {
                        pool.add(each, nowMillis, false);
                    } catch (RefusedTransactionException e) {
                        // The peer's state may differ from ours, and it reports errors to its own client.
                    }
                });
        }
    }

    /** Applies the RPC's size, gas and fee limits to transactions from peers. */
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
            if (fetcher.isWaiting(event.id())) {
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
                        unannounced.add(event.id());
                        for (SignedEvent child : fetcher.release(event.id())) {
                            released.add(child.id());
                            next.addFirst(child);
                        }
                    }
                }
                case Consensus.Verdict.Incomplete incomplete ->
                    fetcher.await(event, incomplete.missing(), peer, clock.uptimeMillis());
                case Consensus.Verdict.OfNoUse ofNoUse -> {
                    // The event is a duplicate or belongs to another epoch.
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
        fetcher.clear();
        unannounced.clear();
        pool.releaseAll();
    }

    /** Runs the timed work. The caller must call it every few milliseconds. */
    public void tick(long nowMillis) {
        clock.advance(nowMillis, consensus.progress());
        diagnosis.look(ledger.head().number());
        boolean isClaimed = isAnyPeerAhead();
        claimTrust.look(isClaimed, consensus.progress().blockMillis(), nowMillis);
        if (!isClaimed || !claimTrust.holds()) {
            emit();
        }
        if (nowMillis - announcedMillis >= STANDING_MILLIS || nowMillis < announcedMillis) {
            announcedMillis = nowMillis;
            connected.forEach(peer -> outbox.send(peer, standing()));
            pool.tidy(nowMillis, BaseFee.of(rules, consensus.progress().excessGas()));
            announce();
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
        fetcher.questions(connected, clock.uptimeMillis())
                .forEach((peer, ids) ->
                        outbox.send(peer, new Message.Wanted(ids.subList(0, Math.min(MAX_IDS, ids.size())))));
        bulkSync.next(
                        peers,
                        consensus.epoch(),
                        consensus.highestLamport(),
                        consensus.known(),
                        fetcher.holderOfMany(),
                        nowMillis)
                .ifPresent(request -> outbox.send(request.getKey(), request.getValue()));
    }

    private void emit() {
        if (emission == null || diagnosis.stop() != null) {
            return;
        }
        int epoch = consensus.epoch().number();
        Optional<SignedEvent> event = emission.emit(peers);
        event.ifPresent(diagnosis::heard);
        event.ifPresent(own -> connected.forEach(peer -> outbox.send(peer, new Message.Events(List.of(own)))));
        if (consensus.epoch().number() != epoch) {
            nextEpoch();
        }
    }

    /**
     * Announces new events to peers. A node that is not elected or has stopped signing also forwards its transactions.
     */
    private void announce() {
        if (!unannounced.isEmpty()) {
            Message.Known known =
                    new Message.Known(unannounced.stream().limit(MAX_IDS).toList());
            connected.forEach(peer -> outbox.send(peer, known));
            unannounced.clear();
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

    /** Returns whether a peer claims to be ahead and the claim is not disproved. */
    public boolean isBehind() {
        return isAnyPeerAhead() && !claimTrust.isRefuted(rules.emptyBlockMillis());
    }

    private boolean isAnyPeerAhead() {
        return peers.values().stream()
                .anyMatch(peer -> BulkSync.isAhead(peer, consensus.epoch(), consensus.highestLamport()));
    }

    /** Describes what keeps this node from working, or returns null if it is healthy. */
    public @Nullable String trouble() {
        boolean isBehind = isBehind();
        boolean isStarting = isBehind || clock.uptimeMillis() <= InitialSync.PATIENCE_MILLIS + STANDING_MILLIS;
        String obstacle = emission == null || isStarting ? null : emission.obstacle();
        return Stream.of(
                        diagnosis.stop(),
                        emission == null ? null : emission.restraint(),
                        consensus.split(),
                        isBehind ? bulkSync.trouble(consensus.epoch()) : null,
                        obstacle == null ? null : "this validator does not sign, because " + obstacle,
                        diagnosis.halt(connected.size()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    public Condition condition() {
        return diagnosis.condition();
    }

    /** Returns why the last rejected event was rejected, or null. */
    public @Nullable String disagreement() {
        return disagreement;
    }

    public long refusedEvents() {
        return refusedEvents;
    }

    public EpochRecord epoch() {
        return consensus.epoch();
    }

    public Map<Long, Message.Standing> peers() {
        return Map.copyOf(peers);
    }

    public Ledger ledger() {
        return ledger;
    }
}
