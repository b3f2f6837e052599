// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import net.statemesh.evm.type.Bytes;

/**
 * The slashing-protection record: the latest events that a key has signed, kept apart from the store. Every change
 * survives a power failure. It is used by one thread at a time, and checks nothing itself.
 */
public interface SigningLog {
    /** Records nothing, and so gives no protection. */
    SigningLog NONE = new SigningLog() {
        @Override
        public List<Bytes> events() {
            return List.of();
        }

        @Override
        public void append(Bytes event, Runnable meanwhile) {
            meanwhile.run();
        }

        @Override
        public void dropOldest(int count) {}
    };

    /** The encoded events, oldest first. */
    List<Bytes> events();

    /**
     * Adds an event, which is durable on return. {@code meanwhile} runs on the calling thread, so that two waits for a
     * disk can overlap.
     */
    void append(Bytes event, Runnable meanwhile);

    void dropOldest(int count);
}
