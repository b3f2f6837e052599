// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import org.jspecify.annotations.Nullable;

/** An empty store, on which the genesis block is built. */
final class EmptyStore implements Reading {
    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return null;
    }

    @Override
    public void scan(Table table, byte[] from, byte @Nullable [] to, Visitor visitor) {
        // There are no entries.
    }
}
