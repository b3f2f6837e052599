// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.NodeSet;

/** Reads election results from the chain. It is called by one thread at a time. */
@FunctionalInterface
public interface NodeSetSource {
    /**
     * Returns the zone's latest election, or empty before the first and while one is in progress. Throws
     * StateMeshException if the chain does not respond.
     *
     * @param nodeKeys the unvalidated key that each node claims, by node name
     */
    Optional<NodeSet> read(ZoneSettings zone, Map<String, String> nodeKeys);

    /** Also excuses the proofs that nodes have missed in a pause, given by its start. {@code previous} is the stored node set. */
    default Optional<NodeSet> read(
            ZoneSettings zone, Map<String, String> nodeKeys, Map<String, Instant> pauses, NodeSet previous) {
        return read(zone, nodeKeys);
    }
}
