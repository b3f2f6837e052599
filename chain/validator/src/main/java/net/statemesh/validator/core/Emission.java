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
 * Makes this validator's events. It speaks when there is something to decide: transactions, a block that is due, the epoch's end; then as soon as
 * it has heard from a quorum since its last word. In between it is silent.
 */
final class Emission {
    private static final int MAX_PARENTS = 16;
    private static final int MAX_LATE_PARENTS = 2;

    /** Enough for the upgrade signal and the lengths of two transactions. */
    private static final int SPARE_BYTES = 256;
    /** Own events without a decision after which it waits for its patience each time. */
    private static final int MAX_UNDECIDED = 32;

    private static final long ALONE_MILLIS = 10;
    /** How long a transaction of somebody else's waits for each validator before its turn passes to the next one. */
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

    /** Why this validator has not begun to sign; null if it has, or if it is not elected. */
    @Nullable
    String obstacle() {
        if (self() == null) {
            return null;
        }
        String missing = protection.obstacle();
        return missing != null ? missing : sync.obstacle();
    }

    /** This node's place among the validators of the epoch; null when it has none. */
    @Nullable
    ElectedValidator self() {
        return consensus.epoch().signedBy(signer.address());
    }

    /** Hears of events that came from others: one with this node's own signature means that its key is in use elsewhere. */
    void heard(SignedEvent event) {
        if (event.signer().equals(signer.address()) && ownEpoch == event.event().epoch() && !own.contains(event.id())) {
            restraint = "the key of validator " + event.event().creator() + " signs events on another machine, too: "
                    + event.id();
        }
    }

    /** Why this validator says nothing any more; null as long as all is well. */
    @Nullable
    String restraint() {
        return restraint;
    }

    /** The next event, if it is time for one. It is kept and accepted already. */
    Optional<SignedEvent> speak(Map<Long, Message.Standing> peers) {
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
        if (!isReasonToSpeak(clock.chainMillis()) || !isTime(self, clock.machineMillis())) {
            return Optional.empty();
        }
        return create(self);
    }

    private boolean isReasonToSpeak(long nowMillis) {
        return pool.hasReady()
                || consensus.hasUnconfirmedPayload()
                || nowMillis - consensus.progress().blockMillis() >= rules.emptyBlockMillis()
                || nowMillis - consensus.epoch().startMillis() >= rules.epochMillis();
    }

    private boolean isTime(ElectedValidator self, long nowMillis) {
        long sinceMillis = nowMillis - lastMillis;
        if (sinceMillis < 0) {
            return true; // the clock was set back
        }
        // A validator that has backed off during a halt must answer promptly when the quorum returns.
        long leastMillis =
                undecided >= MAX_UNDECIDED ? pace.patienceMillis() : isAlone() ? ALONE_MILLIS : pace.leastMillis();
        return sinceMillis >= pace.patienceMillis(undecided) || (sinceMillis >= leastMillis && hasHeardQuorum(self));
    }

    private boolean isAlone() {
        return consensus.epoch().validators().size() == 1;
    }

    private boolean hasHeardQuorum(ElectedValidator self) {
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
        // The pool drops a transaction that does not fit an empty event.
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

    /** The own last event, and the newest ones of others that are not known through it already. */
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

    /** Each sender has an order of validators in each epoch; while the first one is silent, the next one takes over. */
    private boolean isTurn(ElectedValidator self, TransactionPool.Turn turn, long nowMillis) {
        long waitedTurns = (nowMillis - turn.arrivedMillis()) / TURN_MILLIS;
        Word own = rank(turn.sender(), self.id());
        long before = consensus.epoch().validators().stream()
                // A validator with weight 1 is new or silent, so nobody waits for it.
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
