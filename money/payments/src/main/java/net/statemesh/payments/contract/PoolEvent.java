// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.contracts.Abi;
import net.statemesh.evm.type.Address;

/**
 * An event of a second-version pot that the ledger must record.
 *
 * @param id the idempotency key: chain ID, transaction hash and log index
 */
public record PoolEvent(String id, PoolEvent.Kind kind, Address wallet, long micros) {
    /** The contract's events. */
    public enum Kind {
        DEPOSITED("Deposited"),
        /** The amount replaces the wallet's earlier request, and the zone cannot refuse it. */
        WITHDRAWAL_REQUESTED("WithdrawalRequested"),
        WITHDRAWN("Withdrawn"),
        /** The amount is the most that the zone can charge the wallet per hour. */
        LIMIT_SET("LimitSet");

        final String topic;

        Kind(String name) {
            topic = Abi.hash(name + "(bytes32,address,uint64)").toString();
        }
    }
}
