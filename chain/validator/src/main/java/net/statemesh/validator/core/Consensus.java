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

/** The events of the running epoch, on disk and in the consensus, and the blocks that follow from them. */
final class Consensus {
    /** What became of an event. */
    sealed interface Verdict {
        record Member(SignedEvent event) implements Verdict {}

        /** Its parents must come first. */
        record Incomplete(List<EventId> missing) implements Verdict {}

        /** Known already, or of another epoch. */
        record OfNoUse() implements Verdict {}

        /** It is invalid if no honest node relays it; otherwise its sender may just have other blocks. */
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
    /** Read again at a start: their transactions are read when a block needs them. */
    private final Set<EventId> withoutPayload = new HashSet<>();

    private final Map<Long, SignedEvent> latest = new HashMap<>();
    /** Each validator's events by sequence number; of a fork the branch that came first. */
    private final Map<Long, List<EventId>> chains = new HashMap<>();

    /** Validators whose epoch began behind another block than here. */
    private final Set<Long> elsewhere = new HashSet<>();

    private int highestLamport;
    private int payloadsUnconfirmed;
    private @Nullable String halt;

    /** Continues after the last event on disk. */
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
                return; // the last events have ended the epoch, and those behind them count for nothing
            }
            SignedEvent event = codec.readHead(stored(id));
            withoutPayload.add(id);
            add(event);
        }
        withoutPayload.clear();
        unconfirmed.replaceAll((id, head) -> whole(head));
        payloadsUnconfirmed = (int) unconfirmed.values().stream()
                .filter(event -> !event.transactions().isEmpty())
                .count();
    }

    /** The weight that agrees for all. */
    int quorum() {
        return weights.quorum();
    }

    /** What was waiting for a decision when this node stopped. */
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

    /** Checks an event, and enters and stores it if it is valid; blocks may follow. */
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

    /** Checks an event and enters it; blocks may follow. */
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
                    "event " + event.id() + " is signed by " + event.signer() + ", who does not sign for validator "
                            + event.event().creator(),
                    event.anchor().equals(epoch.anchor()));
        }
        if (!event.anchor().equals(epoch.anchor())) {
            elsewhere.add(creator.id());
            return new Verdict.Refused(
                    "validator " + creator.id() + " says that epoch " + epoch.number() + " began behind block "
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
                        + " have signed twice, which is more than the " + halted.toleratedWeight()
                        + " that agreement bears: " + halted.cheaters();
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

    /** Keeps an event that was accepted; one of this node's own must be kept before anybody else sees it. */
    void keep(SignedEvent event, Durability durability) {
        store.write(
                new Writes()
                        .put(Table.EVENTS, event.id().bytes(), event.encoded().shared()),
                durability);
    }

    /** Called by the consensus for each decision, in order. */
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
            confirmed.add(isHeadOnly && isNew ? whole(event) : event);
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

    private SignedEvent whole(SignedEvent head) {
        try {
            return codec.read(head.encoded());
        } catch (MalformedEventException e) {
            throw new IllegalStateException("the store has event " + head.id() + " in another form than it came", e);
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
        elsewhere.clear();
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

    /** How many events of each validator are here. */
    Map<Long, Integer> known() {
        Map<Long, Integer> known = new HashMap<>();
        chains.forEach((creator, chain) -> known.put(creator, chain.size()));
        return known;
    }

    /** What somebody lacks who knows so many of each validator's events, parents first. */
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

    /** The newest event of each validator. */
    Map<Long, SignedEvent> latest() {
        return latest;
    }

    /** Whether transactions wait for a decision. */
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

    /** Why nothing is decided any more; null as long as all is well. */
    @Nullable
    String halt() {
        return halt;
    }

    /** Why this node can come to no decision with the others; null as long as those who have the same blocks are enough. */
    @Nullable
    String split() {
        if (elsewhere.isEmpty()) {
            return null;
        }
        int weight = epoch.validators().stream()
                .filter(each -> elsewhere.contains(each.id()))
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
