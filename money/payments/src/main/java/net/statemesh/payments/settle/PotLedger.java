// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.Optional;

/** What the settlement of any pot needs from the ledger. Implementations are thread-safe, and their writes are durable on return. */
public interface PotLedger {
    /** Returns the last block whose events were applied, or 0. */
    long followedBlock();

    /** Returns the end of the last closed period in epoch seconds, or 0. */
    long closedUntil();

    /** Stores the leaves of a root before it is posted. It can be called again for the same root. */
    void saveLeaves(String root, String json);

    Optional<String> leaves(String root);
}
