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
import net.statemesh.block.head.Link.Role;
import org.jspecify.annotations.Nullable;

/**
 * Which copies a head counts. Always all that the catalog may count: a copy is in step here before it is proposed, and until the catalog has taken it
 * out. So whichever copy the next head seals, it stops this one.
 */
final class Members {
    /** Nothing is acknowledged on fewer disks. */
    static final int LEAST = 2;

    private final Link.Context context;
    private final Map<String, Link> links = new TreeMap<>();
    private final Set<Integer> cut = new TreeSet<>();
    private VolumeState volume;
    private @Nullable Proposal proposal;
    private long change;
    private boolean hasNews;
    private boolean isFilled;
    private boolean isScrubbed;

    Members(Link.Context context, Takeover.Won won) {
        this.context = context;
        volume = won.volume();
        volume.copies().inStep().forEach((node, identity) -> link(node).become(Role.IN_STEP, identity));
        won.suspects().forEach(node -> link(node).excuse(-Link.SILENCE_MILLIS));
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

    List<Link> all() {
        return List.copyOf(links.values());
    }

    List<Link> in(Role role) {
        return those(link -> link.role() == role);
    }

    /** Those that get every write. */
    List<Link> written() {
        return those(link -> link.role() != Role.OUT);
    }

    private List<Link> those(Predicate<Link> wanted) {
        List<Link> found = new ArrayList<>(links.values());
        found.removeIf(wanted.negate());
        return found;
    }

    /** Whether no other head can have acknowledged anything yet. */
    boolean holdLease() {
        return those(link -> link.role() == Role.IN_STEP && !link.holdsLease()).isEmpty();
    }

    /** The copy has all that the others have. */
    void admit(Link link) {
        link.become(Role.IN_STEP, link.identity());
        hasNews = true;
    }

    boolean haveCut(VolumeState.Snapshot snapshot) {
        return snapshot.wasTaken() || cut.contains(snapshot.id());
    }

    void noteCut(int snapshot) {
        cut.add(snapshot);
        hasNews = true;
    }

    void noteFilled() {
        hasNews |= !isFilled;
        isFilled = true;
    }

    void noteScrubbed() {
        isScrubbed = true;
        hasNews = true;
    }

    void tick() {
        volume.copies().placed().stream().filter(this::isWanted).forEach(this::link);
        all().forEach(Link::tick);
        if (proposal != null) {
            proposal.tick();
        }
    }

    /** Lets copies join and go. */
    void review() {
        for (Link link : all()) {
            if (link.role() != Role.IN_STEP && !isWanted(link.node)) {
                links.remove(link.node);
                link.giveUp();
            } else if (link.role() == Role.JOINING && !link.trouble().isEmpty()) {
                link.giveUp();
            } else if (link.role() == Role.OUT && link.isSound()) {
                link.become(Role.JOINING, link.identity());
            }
        }
        if (in(Role.IN_STEP).isEmpty() && written().size() >= LEAST) {
            written().forEach(this::admit); // a new volume: all copies are empty
        }
        List<Link> dropped = proposal == null ? toDrop() : List.of();
        if (proposal == null && (hasNews || !dropped.isEmpty())) {
            propose(dropped);
        }
    }

    private boolean isWanted(String node) {
        VolumeState.Copies copies = volume.copies();
        return copies.placed().contains(node) && !(copies.leaving().contains(node) && hasEnoughWithoutLeavers());
    }

    private boolean hasEnoughWithoutLeavers() {
        VolumeState.Copies copies = volume.copies();
        return those(link -> link.role() == Role.IN_STEP
                                && link.isSound()
                                && !copies.leaving().contains(link.node))
                        .size()
                >= copies.wanted();
    }

    /** Where writes could not go on anyway, a silent copy stays in step: it may be the one that survives. */
    private List<Link> toDrop() {
        List<Link> inStep = in(Role.IN_STEP);
        if (inStep.stream().noneMatch(Link::isSound)) {
            return List.of();
        }
        boolean canGoOn = written().stream().filter(Link::isSound).count() >= LEAST;
        return inStep.stream()
                .filter(link -> link.isStranger() || (canGoOn && !link.trouble().isEmpty()) || !isWanted(link.node))
                .toList();
    }

    private void propose(List<Link> dropped) {
        List<Link> counted = in(Role.IN_STEP);
        Map<String, Long> staying = new TreeMap<>();
        counted.stream()
                .filter(link -> !dropped.contains(link))
                .forEach(link -> staying.put(link.node, link.identity()));
        Command update = new Command.Update(
                volume.id(), context.epoch(), ++change, staying, List.copyOf(cut), isFilled, isScrubbed);
        hasNews = false;
        isScrubbed = false;
        proposal = new Proposal(
                context.world(),
                update,
                state -> state.filter(now -> now.term().epoch() == context.epoch())
                        .ifPresentOrElse(now -> decided(now, counted), context.fenced()));
    }

    private void decided(VolumeState state, List<Link> counted) {
        learn(state);
        counted.stream()
                .filter(link -> !state.copies().inStep().containsKey(link.node))
                .forEach(Link::giveUp);
        proposal = null;
        context.changed().run();
    }

    private Link link(String node) {
        return links.computeIfAbsent(node, _ -> new Link(context, node));
    }
}
