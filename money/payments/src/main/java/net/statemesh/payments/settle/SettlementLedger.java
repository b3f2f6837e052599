// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.List;
import java.util.Optional;
import net.statemesh.payments.contract.PaymentEvent;

/** What settlement needs from the ledger. Implementations are thread-safe, and their writes are durable on return. */
public interface SettlementLedger {
    /** The last block whose events were applied, or 0. */
    long followedBlock();

    /** Records events and the block in one transaction, and ignores events that it already has. */
    void apply(List<PaymentEvent> events, long throughBlock);

    /** The end of the last closed period in epoch seconds, or 0. */
    long closedUntil();

    /** A consistent snapshot of every wallet that has deposited or earned. */
    List<WalletTotals> totals();

    /** Stores the leaves of a root before it is posted. It can be called again for the same root. */
    void saveLeaves(String root, String json);

    Optional<String> leaves(String root);
}
