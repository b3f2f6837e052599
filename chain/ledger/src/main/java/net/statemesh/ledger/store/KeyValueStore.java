// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.store;

/** A sorted key-value store. One thread at a time may write, and any thread may read. */
public interface KeyValueStore extends Reading, AutoCloseable {
    /** Applies a batch atomically, even across a crash or power failure. No batch survives without all earlier ones. */
    void write(Writes writes, Durability durability);

    Pinned pin();

    @Override
    void close();

    /** The failure that a write survives. */
    enum Durability {
        /** A process crash. */
        PROCESS,
        /** A power failure. All earlier writes become durable too. */
        POWER
    }
}
