// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Semaphore;

/** Limits the bodies that requests hold in memory, and the requests whose bodies are incomplete. */
final class Uploads {
    static final int MAX_INCOMPLETE = 128;

    /** Shared by the bodies of all requests, beyond {@link Connection#FREE_BODY_BYTES} of each. */
    private static final int MAX_HELD_BYTES = 32 << 20;

    private final Semaphore bytes = new Semaphore(MAX_HELD_BYTES);
    private final SequencedSet<Channel> incomplete = new LinkedHashSet<>();

    /** The oldest request gives way, so that clients that never finish a body cannot occupy all connections. */
    synchronized void begin(Channel channel) {
        incomplete.add(channel);
        if (incomplete.size() > MAX_INCOMPLETE) {
            var _ = incomplete.removeFirst().close();
        }
    }

    synchronized void end(Channel channel) {
        incomplete.remove(channel);
    }

    boolean reserve(int count) {
        return bytes.tryAcquire(count);
    }

    void release(int count) {
        bytes.release(count);
    }
}
