// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.event.EventSink;

/**
 * Keeps a StatefulSet's promise of at most one pod of each name. The master gives the name to another node once this one's lease must have
 * run out (docs/internals/health.md), so such pods do not run here without the lease. An agent that has never held one stops nothing.
 */
public final class Fence {

    /** Why a container waits. */
    static final String REASON = "NodeLeaseLost";

    static final String MESSAGE =
            "the node has lost touch with the zone, which may start this pod of a StatefulSet elsewhere";

    private static final Duration ROUND = Duration.ofMillis(100);

    private final Semaphore closings = new Semaphore(0);
    private boolean wasHeld;
    private volatile boolean closed;

    /** What the health protocol says of this node's lease; returns at once. */
    public synchronized void lease(boolean held) {
        wasHeld |= held;
        closed = wasHeld && !held;
        if (closed) {
            closings.release();
        }
    }

    boolean stops(Pod pod) {
        return closed
                && pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> Boolean.TRUE.equals(owner.getController())
                                && "apps/v1".equals(owner.getApiVersion())
                                && "StatefulSet".equals(owner.getKind()));
    }

    /** Kills what must not run, again and again while the lease is lost: a container may have been starting. */
    public Daemon enforce(Supplier<Collection<Pod>> pods, ContainerRuntime runtime, EventSink events) {
        return Daemon.start("fence", Set.of(StateMeshException.class), () -> {
            if (!closed) {
                closings.acquire();
                closings.drainPermits();
            }
            pods.get().stream().filter(this::stops).forEach(pod -> kill(pod, runtime, events));
            return ROUND;
        });
    }

    private static void kill(Pod pod, ContainerRuntime runtime, EventSink events) {
        for (ContainerView container :
                runtime.observe(pod.getMetadata().getUid()).containers()) {
            if (container.running()) {
                runtime.stopContainer(container.id(), Duration.ZERO);
                events.warning(pod, "Killing", "Stopping container " + container.name() + ": " + MESSAGE);
            }
        }
    }
}
