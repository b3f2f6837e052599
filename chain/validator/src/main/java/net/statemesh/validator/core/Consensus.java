// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.lachesis.Accepted;
import net.statemesh.lachesis.Block;
import net.statemesh.lachesis.Built;
import net.statemesh.lachesis.EventId;
import net.statemesh.lachesis.Halted;
import net.statemesh.lachesis.Lachesis;
import net.statemesh.lachesis.Processed;
import net.statemesh.lachesis.Rejected;
import net.statemesh.lachesis.Rule;
import net.statemesh.lachesis.Validators;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.MalformedEventException;
import net.statemesh.validator.event.SignedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Validates and stores the events of the current epoch, feeds them to Lachesis, and executes the decided frames.
 * Execution is synchronous, so accepting an event can append blocks and begin a new epoch. It runs on the core thread.
 * Events must arrive with their signer recovered; stored ones are replayed without a signature check.
 */
final class Consensus {
    /** The result of accepting an event. */
    sealed interface Verdict {
        record Member(SignedEvent event) implements Verdict {}

        /** Some parents are missing. */
        record Incomplete(List<EventId> missing) implements Verdict {}

        /** The event is already known, or belongs to another epoch or protocol version. */
        record OfNoUse() implements Verdict {}

        /**
         * The event was rejected. {@code isInvalid} means that no honest node relays it; otherwise its sender may just
         * have other blocks.
         */
        record Refused(String why, boolean isInvalid) implements Verdict {
            /** A refusal for which the sender is not at fault. */
            public Refused(String why) {
                this(why, false);
            }
        }
    }

    private final KeyValueStore store;
    private final EventCodec codec;
    private final FrameExecution execution;

    private final Engine engine;
    private final ChainRules rules;
    private final int supportedVersion;
    private EpochRecord epoch;
    private Validators weights;
    private Activity activity;
    private Lachesis lachesis;
    private UpgradeVote vote;
    private EventQuota quota;

    /** The event that is being accepted. It is stored before the blocks that it decides, so that other nodes can always replay them. */
    private @Nullable SignedEvent unstored;

    private final Map<EventId, SignedEvent> unconfirmed = new HashMap<>();
    /** Replayed events whose transactions are not decoded until a block needs them. */
    private final Set<EventId> withoutPayload = new HashSet<>();

    private final Map<Long, SignedEvent> latest = new HashMap<>();
    /** Each validator's events by sequence number. For a fork, it holds the event that arrived first. */
    private final Map<Long, List<EventId>> chains = new HashMap<>();

    /** Validators whose events name a different anchor than this node's. */
    private final Set<Long> otherAnchor = new HashSet<>();

    private int highestLamport;
    private int payloadsUnconfirmed;
    private @Nullable String halt;

    /** Resumes by replaying the epoch's stored events. */
    Consensus(
            ChainCore.Surroundings around,
            ChainRules rules,
            FrameExecution execution,
            EpochRecord stored,
            int supportedVersion) {
        store = around.store();
        codec = around.codec();
        engine = around.engine();
        this.rules = rules;
        this.execution = execution;
        this.supportedVersion = supportedVersion;
        begin(stored);
        if (!isOutdated()) {
            replay();
        }
    }

    private void replay() {
        int replayed = epoch.number();
        List<EventId> ids = new ArrayList<>();
        store.scan(Table.EVENTS, Keys.prefix(replayed), Keys.prefix(replayed + 1), (key, value) -> {
            ids.add(EventId.read(java.nio.ByteBuffer.wrap(key)));
            return true;
        });
        for (EventId id : ids) {
            if (epoch.number() != replayed) {
                return; // The epoch was sealed, so its remaining events are void.
            }
            SignedEvent event = codec.readHead(stored(id));
            withoutPayload.add(id);
            add(event);
        }
        withoutPayload.clear();
        unconfirmed.replaceAll((id, head) -> withPayload(head));
        payloadsUnconfirmed = (int) unconfirmed.values().stream()
                .filter(event -> !event.transactions().isEmpty())
                .count();
    }

    int quorum() {
        return weights.quorum();
    }

    /** Returns the events that no decided frame has confirmed yet. */
    Collection<SignedEvent> unconfirmed() {
        return unconfirmed.values();
    }

    private Bytes stored(EventId id) {
        byte[] encoded = store.get(Table.EVENTS, id.bytes());
        if (encoded == null) {
            throw new IllegalStateException("the store has lost event " + id);
        }
        return Bytes.wrap(encoded);
    }

    /** Validates an event, adds it to the DAG and stores it. */
    Verdict acceptAndKeep(SignedEvent event) {
        unstored = event;
        Verdict verdict = accept(event);
        if (verdict instanceof Verdict.Member) {
            keepUnstored();
        }
        unstored = null;
        return verdict;
    }

    private void keepUnstored() {
        if (unstored != null) {
            keep(unstored, Durability.PROCESS);
            unstored = null;
        }
    }

    /** Validates an event and adds it to the DAG. The caller stores it. */
    Verdict accept(SignedEvent event) {
        if (isOutdated()
                || event.protocolVersion() != epoch.protocolVersion()
                || event.event().epoch() != epoch.number()
                || lachesis.knows(event.id())) {
            return new Verdict.OfNoUse();
        }
        ElectedValidator creator = epoch.validator(event.event().creator());
        if (creator == null || !creator.signer().equals(event.signer())) {
            return new Verdict.Refused(
                    "event " + event.id() + " is signed by " + event.signer()
                            + ", which is not the signer of validator "
                            + event.event().creator(),
                    event.anchor().equals(epoch.anchor()));
        }
        if (!event.anchor().equals(epoch.anchor())) {
            otherAnchor.add(creator.id());
            return new Verdict.Refused(
                    "validator " + creator.id() + " says that epoch " + epoch.number() + " began after block "
                            + event.anchor() + "; here it is " + epoch.anchor(),
                    false);
        }
        Fork fork = Protocol.fork(epoch.protocolVersion());
        if (!event.transactions().stream()
                .allMatch(each -> each.transaction().type().isPartOf(fork))) {
            return new Verdict.Refused(
                    "event " + event.id() + " has a transaction type of a later protocol version", true);
        }
        if (quota.isExceededBy(event)) {
            return new Verdict.Refused("event " + event.id() + " exceeds the quota of validator " + creator.id(), true);
        }
        return add(event);
    }

    private Verdict add(SignedEvent event) {
        int before = epoch.number();
        unconfirmed.put(event.id(), event);
        Processed processed = lachesis.process(event.event());
        return switch (processed) {
            case Accepted accepted -> {
                if (epoch.number() == before) {
                    remember(event);
                }
                yield new Verdict.Member(event);
            }
            case Rejected rejected -> {
                unconfirmed.remove(event.id());
                yield rejected.rule() == Rule.PARENTS_KNOWN
                        ? new Verdict.Incomplete(rejected.events())
                        : new Verdict.Refused(rejected.rule().sentence() + ": " + rejected.detail(), true);
            }
            case Halted halted -> {
                halt = "validators with weight " + halted.cheatersWeight()
                        + " have signed twice, which exceeds the weight of " + halted.toleratedWeight()
                        + " that consensus tolerates: " + halted.cheaters();
                yield new Verdict.Refused("the chain has stopped: " + halt);
            }
        };
    }

    private void remember(SignedEvent event) {
        vote.observe(event);
        quota.charge(event);
        latest.merge(
                event.event().creator(),
                event,
                (old, fresh) -> fresh.event().seq() > old.event().seq() ? fresh : old);
        List<EventId> chain = chains.computeIfAbsent(event.event().creator(), absent -> new ArrayList<>());
        if (event.event().seq() == chain.size() + 1) {
            chain.add(event.id());
        }
        highestLamport = Math.max(highestLamport, event.event().lamport());
        if (!event.transactions().isEmpty() && unconfirmed.containsKey(event.id())) {
            payloadsUnconfirmed++;
        }
    }

    /** Stores an event. This node's own events must be stored before they are sent. */
    void keep(SignedEvent event, Durability durability) {
        store.write(
                new Writes()
                        .put(Table.EVENTS, event.id().bytes(), event.encoded().shared()),
                durability);
    }

    /**
     * Executes a decided frame, unless it was executed before a restart. Lachesis calls this once per frame, in order.
     */
    private Optional<Validators> validatorsAfter(Block frame, Validators validators) {
        boolean isNew = frame.number() >= execution.progress().frame();
        List<SignedEvent> confirmed = new ArrayList<>();
        for (EventId id : frame.inExecutionOrder()) {
            SignedEvent event = unconfirmed.remove(id);
            if (event == null) {
                throw new IllegalStateException("event " + id + " is confirmed twice");
            }
            boolean isHeadOnly = withoutPayload.remove(id);
            if (!event.transactions().isEmpty()) {
                payloadsUnconfirmed--;
            }
            confirmed.add(isHeadOnly && isNew ? withPayload(event) : event);
        }
        activity.confirm(confirmed);
        if (!isNew) {
            return Optional.empty();
        }
        keepUnstored();
        Optional<EpochRecord> next = execution.execute(frame, confirmed, epoch, activity, vote);
        next.ifPresent(this::begin);
        return next.map(begun -> weights);
    }

    private SignedEvent withPayload(SignedEvent head) {
        try {
            return codec.read(head.encoded());
        } catch (MalformedEventException e) {
            throw new IllegalStateException("the stored event " + head.id() + " cannot be decoded", e);
        }
    }

    private void begin(EpochRecord next) {
        epoch = next;
        weights = next.weights();
        activity = new Activity(next, rules);
        lachesis = Lachesis.at(next.number(), weights, next.start().frame(), this::validatorsAfter);
        vote = new UpgradeVote(new EventArchive(store, codec), engine, next);
        quota = new EventQuota(next, lachesis);
        unconfirmed.clear();
        withoutPayload.clear();
        latest.clear();
        chains.clear();
        otherAnchor.clear();
        highestLamport = 0;
        payloadsUnconfirmed = 0;
        if (!isOutdated()) {
            execution.open(next);
            execution.recover(next).ifPresent(this::begin);
        }
    }

    /** Whether the epoch has rules that this node does not implement. It then neither accepts nor signs events. */
    boolean isOutdated() {
        return epoch.protocolVersion() > supportedVersion;
    }

    int supportedVersion() {
        return supportedVersion;
    }

    UpgradeVote vote() {
        return vote;
    }

    EventQuota quota() {
        return quota;
    }

    EpochRecord epoch() {
        return epoch;
    }

    /** Returns how many events of each validator this node has. */
    Map<Long, Integer> known() {
        Map<Long, Integer> known = new HashMap<>();
        chains.forEach((creator, chain) -> known.put(creator, chain.size()));
        return known;
    }

    /** Returns the events that a peer with these counts lacks, parents first. */
    List<EventId> beyond(Map<Long, Integer> known) {
        List<EventId> missing = new ArrayList<>();
        chains.forEach((creator, chain) ->
                missing.addAll(chain.subList(Math.min(chain.size(), known.getOrDefault(creator, 0)), chain.size())));
        missing.sort(null);
        return missing;
    }

    int highestLamport() {
        return highestLamport;
    }

    /** Returns the latest event of each validator. A replayed one has only its header. */
    Map<Long, SignedEvent> latest() {
        return latest;
    }

    boolean hasUnconfirmedPayload() {
        return payloadsUnconfirmed > 0;
    }

    boolean isUnconfirmed(EventId id) {
        return unconfirmed.containsKey(id);
    }

    Built build(long creator, List<EventId> parents) {
        return lachesis.build(creator, parents);
    }

    Progress progress() {
        return execution.progress();
    }

    /** Returns why consensus has halted, or null. */
    @Nullable
    String halt() {
        return halt;
    }

    /** Describes a chain split if the validators with this node's anchor lack a quorum; otherwise returns null. */
    @Nullable
    String split() {
        if (otherAnchor.isEmpty()) {
            return null;
        }
        int weight = epoch.validators().stream()
                .filter(each -> otherAnchor.contains(each.id()))
                .mapToInt(ElectedValidator::weight)
                .sum();
        return weights.totalWeight() - weight >= weights.quorum()
                ? null
                : "validators with weight " + weight + " of " + weights.totalWeight()
                        + " have other blocks before epoch " + epoch.number() + " than this node";
    }

    boolean knows(EventId id) {
        return lachesis.knows(id);
    }
}
