// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.protocol;

import java.util.List;
import java.util.Optional;

/**
 * A node's watchers and the nodes that it watches. It comes through the API, so a node that uses it has seen the API at
 * least up to its publication.
 *
 * @param version increases across the zone; 0 means none
 * @param watchers the nodes that grant this node's lease
 */
public record Assignment(long version, List<Integer> watchers, List<Watched> watched) {
    public static final Assignment NONE = new Assignment(0, List.of(), List.of());

    public Assignment {
        watchers = List.copyOf(watchers);
        watched = List.copyOf(watched);
    }

    /**
     * A watched node.
     *
     * @param since the lowest assignment version that the node must use to get a grant; it rises when the node is
     *     fenced
     */
    public record Watched(int node, long since) {}

    public Optional<Watched> watching(int node) {
        for (Watched entry : watched) {
            if (entry.node() == node) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }
}
