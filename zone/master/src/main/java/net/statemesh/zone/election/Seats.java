// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;

/** The current node set (each node's election status), shared by the leader's controllers. */
public final class Seats {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile NodeSet set = NodeSet.NONE;

    public Seat of(Node node) {
        return set.seatOf(node.getMetadata().getName());
    }

    /** Registers a listener that runs after each change. */
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    NodeSet current() {
        return set;
    }

    void replace(NodeSet next) {
        set = next;
        listeners.forEach(Runnable::run);
    }
}
