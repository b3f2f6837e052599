// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.ingress.route.Endpoint;

/** The per-replica state that all event loops share. */
public final class ReplicaStates {
    private final ConcurrentMap<Endpoint, ReplicaState> states = new ConcurrentHashMap<>();

    ReplicaState of(Endpoint endpoint) {
        return states.computeIfAbsent(endpoint, unknown -> new ReplicaState());
    }

    /** Removes a terminated replica. Pools that hold its state may keep using it. */
    void forget(Endpoint endpoint, ReplicaState state) {
        states.remove(endpoint, state);
    }

    /** A replica's requests in flight and its backoff after failures. Compared by identity. */
    static final class ReplicaState {
        private static final int MAX_DOWN_DOUBLINGS = 3;

        private final AtomicInteger inFlight = new AtomicInteger();
        private volatile int downUntilTick;
        private int failuresInARow;

        void addInFlight(int requests) {
            inFlight.addAndGet(requests);
        }

        int inFlight() {
            return inFlight.get();
        }

        /** Backs off for one second, doubling with each consecutive failure up to 8. */
        synchronized void markDown(int tick) {
            downUntilTick = tick + (1 << Math.min(failuresInARow, MAX_DOWN_DOUBLINGS));
            failuresInARow++;
        }

        /** Applies the maximum backoff at once, because each attempt costs a client a full timeout. */
        synchronized void markUnresponsive(int tick) {
            failuresInARow = Math.max(failuresInARow, MAX_DOWN_DOUBLINGS);
            markDown(tick);
        }

        synchronized void markUp() {
            failuresInARow = 0;
            downUntilTick = 0;
        }

        boolean isDown(int tick) {
            return tick < downUntilTick;
        }
    }
}
