// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;

/**
 * Finds the replicas and primaries that one node knows to be out of sync. It ignores the wanted replica count. A
 * problem keeps its wording while it lasts, so callers can compare lists.
 */
final class SyncProblems {
    private SyncProblems() {}

    /**
     * Lists what is not in sync.
     *
     * @param replicas the volumes that have a replica on this node, as the catalog describes them
     * @param primaries the status of the primaries on this node, which learn of a lost replica before the catalog does
     * @param mounted the volumes that are mounted on this node
     */
    static List<String> of(
            String node, List<VolumeState> replicas, Map<String, HeadStatus> primaries, Set<String> mounted) {
        Set<String> problems = new TreeSet<>();
        for (VolumeState volume : replicas) {
            if (!volume.copies().inStep().containsKey(node)
                    && !volume.copies().leaving().contains(node)) {
                problems.add(behind(volume.id(), node));
            }
        }
        primaries.forEach((id, primary) -> {
            primary.troubles().keySet().forEach(other -> problems.add(behind(id, other)));
            primary.joining().forEach(other -> problems.add(behind(id, other)));
            if (!primary.serving()) {
                problems.add(notServing(id));
            }
        });
        mounted.stream().filter(id -> !primaries.containsKey(id)).forEach(id -> problems.add(notServing(id)));
        return List.copyOf(problems);
    }

    private static String behind(String volume, String node) {
        return "the replica of " + volume + " on " + node + " is not in sync";
    }

    private static String notServing(String volume) {
        return volume + " does not serve requests";
    }
}
