// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to become a volume's head. It gives way to a writer that lives, or two would take the volume from each other for ever. That is courtesy:
 * what keeps two from writing is the epoch.
 */
public final class Takeover {
    /** After the first answer, the other copies have so long. */
    private static final long GRACE_MILLIS = 150;

    private static final long PATIENCE_MILLIS = 3_000;

    /** How it ended. */
    public sealed interface Outcome {}

    /** A writer is a head with a user; suspects are nodes that are not waited for. */
    public record Won(VolumeState volume, boolean isWriter, Set<String> suspects) implements Outcome {}

    /** The reason completes "the volume …". */
    public record Lost(String why) implements Outcome {}

    private final Surroundings world;
    private final VolumeState volume;
    private final Command.Acquire acquire;
    private final Consumer<Outcome> outcome;
    private final List<Surroundings.Connection> connections = new ArrayList<>();
    private final Set<String> silent;
    private final boolean isForced;
    private long deadlineMillis;
    private boolean isProbing = true;
    private @Nullable Proposal proposal;

    /** Token and attachment as in {@link VolumeState.Term}. */
    public Takeover(Surroundings world, VolumeState volume, long token, long attachment, Consumer<Outcome> outcome) {
        this(world, volume, token, attachment, false, outcome);
    }

    /** @param isForced whether it fences a live writer instead of giving way to it */
    public Takeover(
            Surroundings world,
            VolumeState volume,
            long token,
            long attachment,
            boolean isForced,
            Consumer<Outcome> outcome) {
        this.isForced = isForced;
        this.world = world;
        this.volume = volume;
        this.outcome = outcome;
        acquire = new Command.Acquire(volume.id(), volume.term().epoch(), world.node(), token, attachment);
        silent = new HashSet<>(volume.copies().placed());
        deadlineMillis = world.nowMillis() + PATIENCE_MILLIS;
        for (String node : volume.copies().placed()) {
            connections.add(world.connect(node, reply -> heard(node, reply.answer()), () -> {}));
            connections.getLast().send(Call.ofReader(new Request.Probe()));
        }
    }

    public void tick() {
        if (proposal != null) {
            proposal.tick();
        } else if (isProbing && world.nowMillis() >= deadlineMillis) {
            decide();
        }
    }

    /** Nothing more is asked; an outcome that is on its way may still be told. */
    public void stopProbing() {
        isProbing = false;
        connections.forEach(Surroundings.Connection::close);
    }

    private void heard(String node, Answer answer) {
        if (!(answer instanceof Answer.Holder(String writer))) {
            return;
        }
        silent.remove(node);
        if (!isForced && !writer.isEmpty() && !writer.equals(world.node())) {
            stopProbing();
            outcome.accept(new Lost("is in use on " + writer));
        } else if (silent.isEmpty()) {
            decide();
        } else if (hasWitness()) {
            deadlineMillis = Math.min(deadlineMillis, world.nowMillis() + GRACE_MILLIS);
        }
    }

    /** Only a copy that is in step must have heard of a head that lives. */
    private boolean hasWitness() {
        VolumeState.Copies copies = volume.copies();
        return !silent.containsAll(
                copies.inStep().isEmpty() ? copies.placed() : copies.inStep().keySet());
    }

    private void decide() {
        stopProbing();
        if (!hasWitness()) {
            outcome.accept(new Lost("has no complete replica that responds; these nodes are unreachable: "
                    + String.join(", ", new TreeSet<>(silent))));
            return;
        }
        // the last head has let its promises run out: no need to wait another second for the copy beside it
        Set<String> suspects =
                silent.contains(volume.term().head()) ? Set.of(volume.term().head()) : Set.of();
        proposal = new Proposal(
                world,
                acquire,
                state -> outcome.accept(state.filter(now -> now.term().token() == acquire.token())
                        .<Outcome>map(now -> new Won(now, acquire.attachment() != 0, suspects))
                        .orElse(new Lost(
                                state.map(now -> "was taken by " + now.term().head())
                                        .orElse("was deleted")))));
    }
}
