// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Claim;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.TransactionPool;
import org.jspecify.annotations.Nullable;

/**
 * Creates and signs this validator's events.
 *
 * <p>It emits only while there is something to decide: transactions, a due empty block, or the end of the epoch. It
 * then emits as soon as it has new events from a quorum, or after a timeout, within the limits of {@link Pace}. Each
 * event is stored before it is sent. If another machine signs with the same key, emission stops until a restart. It
 * runs on the core's thread.
 */
final class Emission {
    private static final int MAX_PARENTS = 16;
    private static final int MAX_LATE_PARENTS = 2;

    /** Enough for the upgrade signal and the lengths of two transactions. */
    private static final int SPARE_BYTES = 256;
    /** After this many own events without a decision, each further event waits for at least the timeout. */
    private static final int MAX_UNDECIDED = 32;

    private static final long ALONE_MILLIS = 10;
    /** How long each validator has to include a relayed transaction before the next one may. */
    private static final long TURN_MILLIS = 3_000;

    private final Signer signer;
    private final Consensus consensus;
    private final TransactionPool pool;
    private final ChainRules rules;
    private final Pace pace;
    private final ChainClock clock;
    private final SlashingProtection protection;
    private final InitialSync sync;
    private final Attestations attestations;

    private final Set<EventId> own = new HashSet<>();
    private int ownEpoch;
    private int undecided;
    private long lastMillis;
    private long framesSeen;
    private @Nullable String restraint;

    Emission(
            Participation.Key key,
            Participation participation,
            ChainCore.Surroundings around,
            Consensus consensus,
            ChainRules rules,
            ChainClock clock) {
        signer = key.signer();
        this.consensus = consensus;
        this.rules = rules;
        this.clock = clock;
        pool = around.pool();
        pace = participation.pace();
        protection = new SlashingProtection(key.log(), signer.address(), consensus, around.codec());
        attestations = new Attestations(consensus, signer, around, clock.machineMillis());
        sync = new InitialSync(consensus, participation, signer.address(), around.outbox(), attestations);
    }

    SlashingProtection protection() {
        return protection;
    }

    Attestations attestations() {
        return attestations;
    }

    InitialSync sync() {
        return sync;
    }

    /** Returns why this validator has not begun to sign, or null if it has or is not elected. */
    @Nullable
    String obstacle() {
        if (self() == null) {
            return null;
        }
        String missing = protection.obstacle();
        return missing != null ? missing : sync.obstacle();
    }

    /** Returns this validator in the current epoch, or null if it is not elected. */
    @Nullable
    ElectedValidator self() {
        return consensus.epoch().signedBy(signer.address());
    }

    /**
     * Inspects a received event. After the initial sync, an unknown one with this node's signature means that the key
     * is in use elsewhere.
     */
    void heard(SignedEvent event) {
        if (event.signer().equals(signer.address()) && ownEpoch == event.event().epoch() && !own.contains(event.id())) {
            restraint = "the key of validator " + event.event().creator() + " signs events on another machine, too: "
                    + event.id();
        }
    }

    /** Returns why this validator has stopped signing, or null. */
    @Nullable
    String restraint() {
        return restraint;
    }

    /** Returns the next event if one is due. It is already stored and accepted. */
    Optional<SignedEvent> emit(Map<Long, Message.Standing> peers) {
        ElectedValidator self = self();
        if (self == null || restraint != null || consensus.halt() != null || consensus.isOutdated()) {
            return Optional.empty();
        }
        if (!protection.missing().isEmpty() || !sync.advance(self, peers, clock.uptimeMillis())) {
            return Optional.empty();
        }
        if (ownEpoch != consensus.epoch().number()) {
            ownEpoch = consensus.epoch().number();
            own.clear();
            undecided = 0;
        }
        if (consensus.progress().frame() != framesSeen) {
            framesSeen = consensus.progress().frame();
            undecided = 0;
        }
        if (!hasReasonToEmit(clock.chainMillis()) || !isTime(self, clock.machineMillis())) {
            return Optional.empty();
        }
        return create(self);
    }

    private boolean hasReasonToEmit(long nowMillis) {
        return pool.hasReady()
                || consensus.hasUnconfirmedPayload()
                || nowMillis - consensus.progress().blockMillis() >= rules.emptyBlockMillis()
                || nowMillis - consensus.epoch().startMillis() >= rules.epochMillis();
    }

    private boolean isTime(ElectedValidator self, long nowMillis) {
        long sinceMillis = nowMillis - lastMillis;
        if (sinceMillis < 0) {
            return true; // The clock was set back.
        }
        // A validator that has backed off during a halt must respond promptly when the quorum returns.
        long leastMillis =
                undecided >= MAX_UNDECIDED ? pace.patienceMillis() : isAlone() ? ALONE_MILLIS : pace.leastMillis();
        return sinceMillis >= pace.patienceMillis(undecided)
                || (sinceMillis >= leastMillis && hasEventsFromQuorum(self));
    }

    private boolean isAlone() {
        return consensus.epoch().validators().size() == 1;
    }

    private boolean hasEventsFromQuorum(ElectedValidator self) {
        SignedEvent last = consensus.latest().get(self.id());
        if (last == null) {
            return true;
        }
        int weight = self.weight();
        for (SignedEvent event : consensus.latest().values()) {
            if (event.event().creator() != self.id()
                    && event.event().lamport() >= last.event().lamport()) {
                ElectedValidator creator =
                        consensus.epoch().validator(event.event().creator());
                weight += creator == null ? 0 : creator.weight();
            }
        }
        return weight >= consensus.quorum();
    }

    private Optional<SignedEvent> create(ElectedValidator self) {
        if (!(consensus.build(self.id(), parents(self)) instanceof Claim claim)) {
            throw new IllegalStateException("the consensus refuses this node's own next event");
        }
        lastMillis = clock.machineMillis();
        int quotaBytes = consensus.quota().payloadBytes(claim);
        if (quotaBytes < 0) {
            return Optional.empty();
        }
        EpochRecord epoch = consensus.epoch();
        SignedEvent event = EventCodec.sign(
                epoch.protocolVersion(), claim, epoch.anchor(), clock.chainMillis(), payload(self, quotaBytes), signer);
        protection.keep(event);
        own.add(event.id());
        undecided++;
        if (!(consensus.accept(event) instanceof Consensus.Verdict.Member)) {
            throw new IllegalStateException("the consensus refuses this node's own event " + event.id());
        }
        return Optional.of(event);
    }

    private List<SignedTransaction> payload(ElectedValidator self, int quotaBytes) {
        List<SignedTransaction> payload = new ArrayList<>();
        int bytes = quotaBytes;
        // Wait until the largest transaction fits, because the pool drops one that does not fit an empty event.
        if (bytes < PoolLimits.MAX_TRANSACTION_BYTES + SPARE_BYTES) {
            return payload;
        }
        UpgradeVote vote = consensus.vote();
        if (consensus.supportedVersion() > consensus.epoch().protocolVersion()
                && !vote.supporters().contains(self.id())) {
            payload.add(vote.signal().transaction());
            bytes -= Integer.BYTES + payload.getFirst().encoded().size();
        }
        Word baseFee = BaseFee.of(rules, consensus.progress().excessGas());
        payload.addAll(pool.take(
                new TransactionPool.Room(rules.blockGasLimit(), bytes, baseFee),
                turn -> isTurn(self, turn, clock.machineMillis())));
        return payload;
    }

    /** Selects the self-parent, and the latest events of other validators that it does not already reference. */
    private List<EventId> parents(ElectedValidator self) {
        List<EventId> parents = new ArrayList<>();
        SignedEvent last = consensus.latest().get(self.id());
        Set<EventId> named = new HashSet<>();
        if (last != null) {
            parents.add(last.id());
            named.addAll(last.event().parents());
        }
        List<EventId> newestFirst = consensus.latest().values().stream()
                .filter(event -> event.event().creator() != self.id() && !named.contains(event.id()))
                .map(SignedEvent::id)
                .sorted(Comparator.reverseOrder())
                .toList();
        int newest = Math.min(newestFirst.size(), MAX_PARENTS - 1);
        parents.addAll(newestFirst.subList(0, newest));
        // In a large network, a slow validator would otherwise never be confirmed, and would count as silent.
        newestFirst.subList(newest, newestFirst.size()).reversed().stream()
                .filter(consensus::isUnconfirmed)
                .limit(MAX_LATE_PARENTS)
                .forEach(parents::add);
        return parents;
    }

    /**
     * Returns whether this validator may include a relayed transaction. A hash ranks the validators for each sender,
     * and each turn admits one more.
     */
    private boolean isTurn(ElectedValidator self, TransactionPool.Turn turn, long nowMillis) {
        long waitedTurns = (nowMillis - turn.arrivedMillis()) / TURN_MILLIS;
        Word own = rank(turn.sender(), self.id());
        long before = consensus.epoch().validators().stream()
                // A validator with weight 1 is new or silent, so the others do not wait for its turn.
                .filter(other ->
                        other.weight() > 1 && rank(turn.sender(), other.id()).compareTo(own) < 0)
                .count();
        return before <= waitedTurns;
    }

    private Word rank(Address sender, long validator) {
        byte[] input = java.util.Arrays.copyOf(sender.toBytes(), Address.BYTES + 2);
        input[Address.BYTES] = (byte) validator;
        input[Address.BYTES + 1] = (byte) (validator >>> Byte.SIZE);
        return Keccak256.hash(input);
    }
}
