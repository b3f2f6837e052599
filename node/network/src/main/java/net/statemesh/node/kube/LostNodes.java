// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.node.NodeLife;
import org.jspecify.annotations.Nullable;

/** Finds the dead and lost nodes, whose replicas are unreachable even if the API lists them as ready. */
public final class LostNodes {
    private LostNodes() {}

    /** Returns the names of those nodes. */
    public static Set<String> of(Collection<Node> all) {
        return all.stream()
                .filter(LostNodes::isLost)
                .map(node -> node.getMetadata().getName())
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Restricts a listener that reads nothing else to the changes of the lost nodes. Status reports of healthy nodes
     * then cost it nothing.
     */
    public static NodeApi.NodesListener only(NodeApi.NodesListener listener) {
        return new NodeApi.NodesListener() {
            @Override
            public void nodes(List<Node> all) {
                listener.nodes(all);
            }

            @Override
            public boolean isAffectedBy(@Nullable Node before, @Nullable Node after) {
                return isLost(before) != isLost(after);
            }
        };
    }

    private static boolean isLost(@Nullable Node node) {
        return switch (NodeLife.of(node)) {
            case DEAD, LOST -> true;
            case READY, NOT_READY, SILENT, GONE -> false;
        };
    }
}
