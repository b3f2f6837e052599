// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.Set;
import java.util.function.Consumer;
import net.statemesh.api.node.NodeLife;

/**
 * Tracks the names of dead nodes, whose replicas get no requests whatever their pod status says. Replicas on a node
 * in any other state may still work, and get requests until the master terminates them.
 */
final class DeadNodes implements ResourceEventHandler<Node> {
    private final Set<String> names;
    private final Consumer<String> changed;

    /** {@code names} must be thread-safe. {@code changed} receives each name that is added to it or removed. */
    DeadNodes(Set<String> names, Consumer<String> changed) {
        this.names = names;
        this.changed = changed;
    }

    @Override
    public void onAdd(Node node) {
        note(node.getMetadata().getName(), NodeLife.of(node) == NodeLife.DEAD);
    }

    @Override
    public void onUpdate(Node before, Node after) {
        note(after.getMetadata().getName(), NodeLife.of(after) == NodeLife.DEAD);
    }

    /** After a node is deleted, its pods' own status decides. */
    @Override
    public void onDelete(Node node, boolean lastStateUnknown) {
        note(node.getMetadata().getName(), false);
    }

    private void note(String name, boolean dead) {
        if (dead ? names.add(name) : names.remove(name)) {
            changed.accept(name);
        }
    }
}
