// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.node.NodeLife;

/** Nodes whose replicas answer nobody, whatever the API still says of them. */
public final class LostNodes {
    private LostNodes() {}

    /** Their names. */
    public static Set<String> of(Collection<Node> all) {
        return all.stream()
                .filter(node -> switch (NodeLife.of(node)) {
                    case DEAD, LOST -> true;
                    case READY, NOT_READY, SILENT, GONE -> false;
                })
                .map(node -> node.getMetadata().getName())
                .collect(Collectors.toUnmodifiableSet());
    }
}
