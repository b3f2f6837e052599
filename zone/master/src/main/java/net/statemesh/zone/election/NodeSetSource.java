// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.NodeSet;

/** The chain, as far as a master knows it. One thread at a time. */
@FunctionalInterface
public interface NodeSetSource {
    /**
     * The latest election of a zone; empty before the first one and while one is under way. StateMeshException when the chain does not answer.
     *
     * @param nodeKeys by the names of the zone's nodes: what each says that its key is, which may be any text
     */
    Optional<NodeSet> read(ZoneSettings zone, Map<String, String> nodeKeys);
}
