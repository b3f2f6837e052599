// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes all nodes to a listener after the changes that affect it, and on {@link #tell}. */
record NodeChanges(Supplier<List<Node>> all, NodeApi.NodesListener listener) implements ResourceEventHandler<Node> {
    @Override
    public void onAdd(Node node) {
        changed(null, node);
    }

    @Override
    public void onUpdate(Node before, Node after) {
        changed(before, after);
    }

    @Override
    public void onDelete(Node node, boolean lastStateUnknown) {
        changed(node, null);
    }

    private void changed(@Nullable Node before, @Nullable Node after) {
        if (listener.isAffectedBy(before, after)) {
            tell();
        }
    }

    /** Synchronized, so that an older list never follows a newer one. */
    synchronized void tell() {
        listener.nodes(all.get());
    }
}
