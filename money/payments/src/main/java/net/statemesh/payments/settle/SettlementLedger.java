// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.List;
import net.statemesh.payments.contract.PaymentEvent;

/** What the settlement of a first-version pot needs from the ledger. */
public interface SettlementLedger extends PotLedger {
    /** Records events and the block in one transaction, and ignores events that it already has. */
    void apply(List<PaymentEvent> events, long throughBlock);

    /** A consistent snapshot of every wallet that has deposited or earned. */
    List<WalletTotals> totals();
}
