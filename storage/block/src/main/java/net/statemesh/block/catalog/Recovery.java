// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reconstructs a volume's entry in a lost catalog from the entries that its nodes saw last. */
public final class Recovery {
    /** A running primary can know a few revisions that no node stored, and it ignores lower ones. */
    private static final long REVISION_GAP = 1_000;

    private Recovery() {}

    /**
     * Returns the newest entry whose replicas a majority of its nodes, and at least two, confirm. One outdated or
     * dishonest node therefore cannot declare its replica to be in sync.
     *
     * @param remembered the entries for one volume, by node
     */
    public static Optional<Command.Recover> of(Map<String, VolumeState> remembered) {
        return of(remembered, _ -> true);
    }

    /** Returns only an entry that a vouched node remembers. Other nodes can merely confirm it. */
    public static Optional<Command.Recover> of(Map<String, VolumeState> remembered, Predicate<String> isVouched) {
        List<VolumeState> trusted = remembered.entrySet().stream()
                .filter(each -> isVouched.test(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        return remembered.entrySet().stream()
                .filter(each -> each.getValue().copies().placed().contains(each.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.groupingBy(state -> List.of(state.keyCheck(), state.copies())))
                .values()
                .stream()
                .filter(same -> same.size() >= 2
                        && 2 * same.size() > same.getFirst().copies().placed().size())
                .flatMap(List::stream)
                .filter(trusted::contains)
                .max(Comparator.comparingLong(VolumeState::revision))
                .map(Recovery::command);
    }

    /**
     * Returns the entry of the only node that is left of a volume. No other node can confirm it, and no other replica
     * can be lost by it.
     *
     * @param recorded the nodes that had replicas according to the zone's own record, which no node can change
     * @param members all nodes of the zone, including those that are down
     */
    public static Optional<Command.Recover> ofLastReplica(
            Map<String, VolumeState> remembered, Set<String> recorded, Set<String> members) {
        return remembered.entrySet().stream()
                .filter(each -> recorded.contains(each.getKey())
                        && each.getValue().copies().inStep().containsKey(each.getKey()))
                .filter(each -> Stream.of(
                                recorded,
                                remembered.keySet(),
                                each.getValue().copies().placed())
                        .flatMap(Collection::stream)
                        .filter(members::contains)
                        .collect(Collectors.toSet())
                        .equals(Set.of(each.getKey())))
                .findFirst()
                .map(each -> command(each.getValue()));
    }

    private static Command.Recover command(VolumeState state) {
        return new Command.Recover(
                state.id(),
                new VolumeState(
                        state.id(),
                        state.revision() + REVISION_GAP,
                        state.sizeBytes(),
                        state.keyCheck(),
                        state.filling(),
                        state.scrubbedAtMillis(),
                        state.term(),
                        state.copies(),
                        state.snapshots(),
                        state.sealedKey()));
    }
}
