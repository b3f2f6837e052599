// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One node's instance of Lachesis consensus. Events must arrive after their parents. While less than a third of the
 * weight is Byzantine, all nodes that process the same DAG, in any such order, decide the same blocks.
 *
 * <p>It is a state machine without clocks, threads or I/O, and is not thread-safe. Memory grows with the events of the
 * current epoch and is released when the epoch is sealed.
 */
public final class Lachesis {
    private SealingRule sealingRule;
    private Epoch epoch;
    private long lastBlock;
    private long lastBlockBeforeEpoch;
    private @Nullable Halted halted;

    Lachesis(int epoch, Validators validators, long lastBlock, SealingRule sealingRule) {
        this.epoch = new Epoch(epoch, validators);
        this.lastBlock = lastBlock;
        this.lastBlockBeforeEpoch = lastBlock;
        this.sealingRule = sealingRule;
    }

    /** Starts a chain at epoch 1. */
    public static Lachesis genesis(Validators validators, SealingRule sealingRule) {
        return new Lachesis(1, validators, 0, sealingRule);
    }

    /** Starts at the beginning of an epoch. {@code lastBlock} is the last block of the preceding epoch. */
    public static Lachesis at(int epoch, Validators validators, long lastBlock, SealingRule sealingRule) {
        return new Lachesis(epoch, validators, lastBlock, sealingRule);
    }

    /** Restores the state that {@link #save} returned. Blocks that were already decided are not reported again. */
    public static Reopened reopen(byte[] state, SealingRule sealingRule) {
        return StateReader.read(state, sealingRule);
    }

    /** Serializes the whole state. Equal histories give equal bytes. */
    public byte[] save() {
        return new StateWriter().write(epoch.number(), epoch.validators(), lastBlockBeforeEpoch, epoch.dag());
    }

    void sealBy(SealingRule rule) {
        sealingRule = rule;
    }

    /**
     * Validates an event, adds it to the DAG, and decides as many frames as possible. The caller must have verified its
     * signature and the hash in its ID.
     */
    public Processed process(Event event) {
        if (halted != null) {
            return halted;
        }
        return switch (epoch.admit(event)) {
            case Admitted.Invalid invalid -> invalid.reason();
            case Admitted.Member member -> elect(member);
        };
    }

    private Processed elect(Admitted.Member member) {
        List<Block> blocks = new ArrayList<>();
        Halted.@Nullable Proof proof = tooManyForkers() ? Halted.Proof.FORKS : elect(member, blocks);
        if (proof == null) {
            return new Accepted(member.root(), blocks);
        }
        Halted reason = new Halted(proof, epoch.forkers(), epoch.forkersWeight(), toleratedWeight(), blocks);
        halted = reason.withoutBlocks();
        return reason;
    }

    private boolean tooManyForkers() {
        return epoch.forkersWeight() > toleratedWeight();
    }

    private int toleratedWeight() {
        return epoch.validators().totalWeight() - epoch.validators().quorum();
    }

    private Halted.@Nullable Proof elect(Admitted.Member member, List<Block> blocks) {
        Epoch current = epoch;
        for (int frame = member.selfParentFrame() + 1; frame <= member.frame() && epoch == current; frame++) {
            Election.Result result = current.vote(member.event(), frame);
            while (!(result instanceof Election.Result.Open)) {
                if (result instanceof Election.Result.Impossible impossible) {
                    return impossible.proof();
                }
                if (result instanceof Election.Result.Elected elected && decide(elected.atropos(), blocks)) {
                    return null;
                }
                result = current.electNext();
            }
        }
        return null;
    }

    /** Appends the block and returns whether it sealed the epoch. */
    private boolean decide(int atropos, List<Block> blocks) {
        Block block = epoch.decide(++lastBlock, atropos);
        blocks.add(block);
        Optional<Validators> next = sealingRule.validatorsAfter(block, epoch.validators());
        next.ifPresent(this::seal);
        return next.isPresent();
    }

    private void seal(Validators next) {
        epoch = new Epoch(epoch.number() + 1, next);
        lastBlockBeforeEpoch = lastBlock;
    }

    /**
     * Computes the fields of a new event without adding it. The creator's latest event must be the first parent;
     * an older one gives a fork, not a rejection.
     */
    public Built build(long creator, List<EventId> parents) {
        return halted != null ? halted : epoch.build(creator, parents);
    }

    /** Returns the current epoch, from 1. */
    public int epoch() {
        return epoch.number();
    }

    public Validators validators() {
        return epoch.validators();
    }

    /** Returns the last decided frame of the current epoch, or 0. */
    public int lastDecidedFrame() {
        return epoch.lastDecidedFrame();
    }

    /** Returns the number of the last block, or 0. */
    public long lastBlock() {
        return lastBlock;
    }

    /** Returns the number of events in the current epoch. */
    public int eventCount() {
        return epoch.dag().size();
    }

    /** Returns whether the event is in the current epoch's DAG. */
    public boolean knows(EventId event) {
        return epoch.dag().numberOf(event) != Dag.NONE;
    }

    /** Returns the validators whose forks a known event observes, in canonical order. */
    public List<Long> cheatersObservedBy(EventId event) {
        return epoch.cheatersObservedBy(known(event));
    }

    /** Both events must be known. */
    public boolean isForklessCause(EventId later, EventId earlier) {
        return epoch.isForklessCause(known(later), known(earlier));
    }

    /**
     * Returns, per validator, the highest seq that any of these known events observes. An event that observes a
     * validator's fork contributes 0 for that validator.
     */
    public Map<Long, Integer> eventsObservedBy(List<EventId> events) {
        Map<Long, Integer> counts = new HashMap<>();
        events.forEach(event -> epoch.countObserved(known(event), counts));
        return counts;
    }

    private int known(EventId event) {
        int number = epoch.dag().numberOf(event);
        if (number == Dag.NONE) {
            throw new IllegalArgumentException("event " + event + " is not part of epoch " + epoch());
        }
        return number;
    }
}
