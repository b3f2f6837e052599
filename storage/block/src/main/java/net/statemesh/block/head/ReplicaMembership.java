// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.ReplicaClient.Role;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the replicas of a primary. Its in-sync set always includes the catalog's: a replica is added before the
 * catalog's update, and removed after it. A new primary therefore stops this one by fencing any in-sync replica. The
 * primary's thread makes all calls, and runs {@link #review} at least once per tick.
 */
final class ReplicaMembership {
    /** The minimum number of disks for an acknowledged write. */
    private static final int LEAST = 2;

    private final ReplicaClient.Context context;
    private final Map<String, ReplicaClient> links = new TreeMap<>();
    private final Set<Integer> cut = new TreeSet<>();
    private VolumeState volume;
    private @Nullable Proposal proposal;
    private long change;
    private boolean hasUnreportedChanges;
    private boolean isFilled;
    private boolean isScrubbed;

    ReplicaMembership(ReplicaClient.Context context, Takeover.Won won) {
        this.context = context;
        volume = won.volume();
        volume.copies().inStep().forEach((node, identity) -> link(node).become(Role.IN_STEP, identity));
        won.suspects().forEach(node -> link(node).excuse(-ReplicaClient.SILENCE_MILLIS));
    }

    /** Returns whether a write on these replicas may be acknowledged. One of them must be on a vouched node. */
    static boolean suffice(List<ReplicaClient> replicas) {
        return replicas.size() >= LEAST && hasVouched(replicas);
    }

    private static boolean hasVouched(List<ReplicaClient> replicas) {
        for (ReplicaClient replica : replicas) {
            if (replica.isVouched()) {
                return true;
            }
        }
        return false;
    }

    VolumeState volume() {
        return volume;
    }

    void learn(VolumeState state) {
        if (state.term().epoch() > context.epoch()) {
            context.fenced().run();
        } else if (state.revision() > volume.revision()) {
            volume = state;
            cut.retainAll(state.snapshots().ids());
        }
    }

    List<ReplicaClient> all() {
        return List.copyOf(links.values());
    }

    List<ReplicaClient> in(Role role) {
        return those(link -> link.role() == role);
    }

    /** Returns the replicas that receive writes: those in sync and those joining. */
    List<ReplicaClient> written() {
        return those(link -> link.role() != Role.OUT);
    }

    private List<ReplicaClient> those(Predicate<ReplicaClient> wanted) {
        List<ReplicaClient> found = new ArrayList<>(links.values());
        found.removeIf(wanted.negate());
        return found;
    }

    /** Returns whether all in-sync replicas grant a lease, which excludes a newer primary. */
    boolean holdLease() {
        return those(link -> link.role() == Role.IN_STEP && !link.holdsLease()).isEmpty();
    }

    void admit(ReplicaClient link) {
        link.become(Role.IN_STEP, link.identity());
        hasUnreportedChanges = true;
    }

    boolean haveCut(VolumeState.Snapshot snapshot) {
        return snapshot.wasTaken() || cut.contains(snapshot.id());
    }

    boolean mayCut(VolumeState.Snapshot snapshot) {
        return context.world().isFlushedFor(snapshot.id());
    }

    void noteCut(int snapshot) {
        cut.add(snapshot);
        hasUnreportedChanges = true;
    }

    void noteFilled() {
        hasUnreportedChanges |= !isFilled;
        isFilled = true;
    }

    void noteScrubbed() {
        isScrubbed = true;
        hasUnreportedChanges = true;
    }

    void tick() {
        volume.copies().placed().stream().filter(this::isWanted).forEach(this::link);
        all().forEach(ReplicaClient::tick);
        if (proposal != null) {
            proposal.tick();
        }
    }

    /** Lets healthy replicas join, drops failing or unwanted ones, and reports changes to the catalog. */
    void review() {
        for (ReplicaClient link : all()) {
            if (link.role() != Role.IN_STEP && !isWanted(link.node)) {
                links.remove(link.node);
                link.giveUp();
            } else if (link.role() == Role.JOINING && !link.trouble().isEmpty()) {
                link.giveUp();
            } else if (link.role() == Role.OUT && link.isSound()) {
                link.become(Role.JOINING, link.identity());
            }
        }
        if (in(Role.IN_STEP).isEmpty() && suffice(written())) {
            written().forEach(this::admit); // The volume is new, so all replicas are empty.
        }
        List<ReplicaClient> dropped = proposal == null ? toDrop() : List.of();
        if (proposal == null && (hasUnreportedChanges || !dropped.isEmpty())) {
            propose(dropped);
        }
    }

    private boolean isWanted(String node) {
        VolumeState.Copies copies = volume.copies();
        return copies.placed().contains(node)
                && !(copies.leaving().contains(node) && hasEnoughWithoutLeavers(copies.neededWithout(node)));
    }

    private boolean hasEnoughWithoutLeavers(int needed) {
        VolumeState.Copies copies = volume.copies();
        List<ReplicaClient> staying = those(link -> link.role() == Role.IN_STEP
                && link.isSound()
                && !copies.leaving().contains(link.node));
        return staying.size() >= needed && hasVouched(staying);
    }

    /** If writes cannot continue anyway, an unresponsive replica stays in sync: it may be the only survivor. */
    private List<ReplicaClient> toDrop() {
        List<ReplicaClient> inStep = in(Role.IN_STEP);
        if (inStep.stream().noneMatch(ReplicaClient::isSound)) {
            return List.of();
        }
        boolean canGoOn = suffice(those(link -> link.role() != Role.OUT && link.isSound()));
        return inStep.stream()
                .filter(link -> link.isStranger() || (canGoOn && !link.trouble().isEmpty()) || !isWanted(link.node))
                .toList();
    }

    private void propose(List<ReplicaClient> dropped) {
        List<ReplicaClient> counted = in(Role.IN_STEP);
        Map<String, Long> staying = new TreeMap<>();
        counted.stream()
                .filter(link -> !dropped.contains(link))
                .forEach(link -> staying.put(link.node, link.identity()));
        Command update = new Command.Update(
                volume.id(), context.epoch(), ++change, staying, List.copyOf(cut), isFilled, isScrubbed);
        hasUnreportedChanges = false;
        isScrubbed = false;
        proposal = new Proposal(
                context.world(),
                update,
                state -> state.filter(now -> now.term().epoch() == context.epoch())
                        .ifPresentOrElse(now -> decided(now, counted), context.fenced()));
    }

    private void decided(VolumeState state, List<ReplicaClient> counted) {
        learn(state);
        counted.stream()
                .filter(link -> !state.copies().inStep().containsKey(link.node))
                .forEach(ReplicaClient::giveUp);
        proposal = null;
        context.changed().run();
    }

    private ReplicaClient link(String node) {
        return links.computeIfAbsent(
                node,
                _ -> new ReplicaClient(context, node, () -> volume.copies().isVouched(node)));
    }
}
