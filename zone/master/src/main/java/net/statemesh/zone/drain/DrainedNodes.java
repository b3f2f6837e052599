// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.node.NodeUse;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.node.OtherNodes;
import org.jspecify.annotations.Nullable;

/** Identifies the nodes that all replicas must leave: those being drained, and those no longer in the zone. */
public final class DrainedNodes {
    private static final String SETTINGS = "the zone's node selector, which excludes it";

    private final ZoneCache cache;
    private final OtherNodes others;

    /**
     * Starts watching.
     *
     * @param changed receives the name of a node whose drain starts or stops
     */
    public DrainedNodes(ZoneCache cache, OtherNodes others, Consumer<String> changed) {
        this.cache = cache;
        this.others = others;
        cache.nodes()
                .addEventHandler(ChangeHandler.comparing(
                        (before, node) -> {
                            if (!by(before).equals(by(node))) {
                                changed.accept(node.getMetadata().getName());
                            }
                        },
                        gone -> {}));
    }

    /** Returns the actor that drains the node, if any. */
    public Optional<String> by(String node) {
        return others.has(node)
                ? Optional.of(SETTINGS)
                : by(cache.nodes().getIndexer().getByKey(node));
    }

    static Optional<String> by(@Nullable Node node) {
        return Optional.ofNullable(node)
                .map(NodeUse::of)
                .map(NodeUse::drainedBy)
                .filter(by -> !by.isEmpty());
    }
}
