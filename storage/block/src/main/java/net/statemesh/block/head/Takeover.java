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
 * One attempt to become the primary of a volume.
 *
 * <p>It first probes all placed replicas. It gives up if no in-sync replica responds; for a new volume, any replica
 * counts. Unless it is forced, it also gives up if a writer on another node holds a lease. Otherwise it asks the
 * catalog for the next epoch, and has won if the new term has its token.
 *
 * <p>Probing only keeps two nodes from taking the volume from each other forever. The epoch is what prevents two
 * writers.
 *
 * <p>All methods and callbacks run on the primary's thread. The caller must call {@link #tick} regularly. The outcome
 * is reported at most once.
 */
public final class Takeover {
    /** How long to wait for other replicas after an in-sync one responds. */
    private static final long GRACE_MILLIS = 150;

    private static final long PROBE_TIMEOUT_MILLIS = 3_000;

    public sealed interface Outcome {}

    /**
     * A successful takeover.
     *
     * @param isWriter whether the primary serves a mount
     * @param suspects nodes that count as unresponsive from the start
     */
    public record Won(VolumeState volume, boolean isWriter, Set<String> suspects) implements Outcome {}

    /** A failed takeover. The reason completes "the volume …". */
    public record Lost(String why) implements Outcome {}

    private final Surroundings world;
    private final VolumeState volume;
    private final Command.Acquire acquire;
    private final Consumer<Outcome> outcome;
    private final List<Surroundings.Connection> connections = new ArrayList<>();
    private final Set<String> unresponsive;
    private final boolean isForced;
    private long deadlineMillis;
    private boolean isProbing = true;
    private @Nullable Proposal proposal;

    /** See {@link VolumeState.Term} for the token and the attachment. */
    public Takeover(Surroundings world, VolumeState volume, long token, long attachment, Consumer<Outcome> outcome) {
        this(world, volume, token, attachment, false, outcome);
    }

    /** With {@code isForced}, the takeover fences a live writer. */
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
        unresponsive = new HashSet<>(volume.copies().placed());
        deadlineMillis = world.nowMillis() + PROBE_TIMEOUT_MILLIS;
        for (String node : volume.copies().placed()) {
            connections.add(world.connect(node, reply -> onProbeResponse(node, reply.answer()), () -> {}));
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

    /** Stops probing. A request already sent to the catalog may still deliver an outcome. */
    public void stopProbing() {
        isProbing = false;
        connections.forEach(Surroundings.Connection::close);
    }

    private void onProbeResponse(String node, Answer answer) {
        if (!(answer instanceof Answer.Holder(String writer))) {
            return;
        }
        unresponsive.remove(node);
        if (!isForced && !writer.isEmpty() && !writer.equals(world.node())) {
            stopProbing();
            outcome.accept(new Lost("is in use on " + writer));
        } else if (unresponsive.isEmpty()) {
            decide();
        } else if (hasWitness()) {
            deadlineMillis = Math.min(deadlineMillis, world.nowMillis() + GRACE_MILLIS);
        }
    }

    /** Only in-sync replicas are certain to know of a live primary. */
    private boolean hasWitness() {
        VolumeState.Copies copies = volume.copies();
        return !unresponsive.containsAll(
                copies.inStep().isEmpty() ? copies.placed() : copies.inStep().keySet());
    }

    private void decide() {
        stopProbing();
        if (!hasWitness()) {
            outcome.accept(new Lost("has no in-sync replica that responds; these nodes are unreachable: "
                    + String.join(", ", new TreeSet<>(unresponsive))));
            return;
        }
        // Unless forced, the previous primary's leases have expired. Do not wait another second for its local replica.
        Set<String> suspects = unresponsive.contains(volume.term().head())
                ? Set.of(volume.term().head())
                : Set.of();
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
