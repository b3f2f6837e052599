// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.net.Socket;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Callers that have not said who they are yet. When there are too many, the oldest one goes and not the newest: else connections that say nothing
 * would keep every node out. Any thread may call.
 */
final class Handshakes {
    static final int MOST = 256;

    private final SequencedSet<Socket> running = new LinkedHashSet<>();

    /** Answers who has to go for it. */
    synchronized Optional<Socket> begin(Socket caller) {
        running.add(caller);
        return running.size() > MOST ? Optional.of(running.removeFirst()) : Optional.empty();
    }

    synchronized void end(Socket caller) {
        running.remove(caller);
    }
}
