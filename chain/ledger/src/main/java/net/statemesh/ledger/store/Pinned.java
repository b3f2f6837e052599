// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.store;

/** A snapshot of the store that is valid until it is closed. Many threads may read it. */
public interface Pinned extends Reading, AutoCloseable {
    @Override
    void close();
}
