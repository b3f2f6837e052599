// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.List;
import java.util.Map;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PoolEvent;

/** What the settlement of a second-version pot needs from the ledger. */
public interface PoolLedger extends PotLedger {
    /**
     * A wallet's lifetime totals in this pot.
     *
     * @param spentMicros what the zone charges the wallet, which includes what it has refunded since
     * @param heldBackMicros the part of the earnings that the wallet cannot claim yet
     */
    record Totals(Address wallet, long spentMicros, long refundedMicros, long earnedMicros, long heldBackMicros) {}

    /** Records events and the block in one transaction, and ignores events that it already has. */
    void apply(List<PoolEvent> events, long throughBlock);

    /** Returns the number of revocations of the pot's roots from which the ledger has recovered. */
    long generation();

    /** Returns a consistent snapshot of every wallet that has deposited or earned. */
    List<Totals> totals();

    /** Returns the wallets whose open withdrawal request the ledger had seen by an epoch second, with their lifetime withdrawals including it. */
    Map<Address, Long> requestedBy(long time);
}
