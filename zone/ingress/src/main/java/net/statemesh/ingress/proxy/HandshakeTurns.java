// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Lets an event loop begin one TLS handshake in a turn. Each takes as long as ten requests, and those of open connections should not wait for a crowd of them. */
final class HandshakeTurns {
    /** As many as there are connections, at most. */
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private final Consumer<Runnable> inNextTurn;
    private boolean isTaken;

    HandshakeTurns(Consumer<Runnable> inNextTurn) {
        this.inNextTurn = inNextTurn;
    }

    /** At once, where this turn has had none. */
    void begin(Runnable handshake) {
        waiting.add(handshake);
        if (!isTaken) {
            next();
        }
    }

    private void next() {
        isTaken = !waiting.isEmpty();
        if (isTaken) {
            inNextTurn.accept(this::next);
            waiting.remove().run();
        }
    }
}
