// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.evm.type.Address;

/** An event of a pot that the ledger must record. */
public sealed interface PaymentEvent {
    /** The idempotency key: chain ID, transaction hash and log index. */
    String id();

    /** Tokens have arrived for a wallet. */
    record Deposited(String id, Address wallet, long micros) implements PaymentEvent {}

    /** The ledger adds as much of this amount as is available to the wallet's withdrawn total. */
    record WithdrawalRequested(String id, Address wallet, long micros) implements PaymentEvent {}

    /** The zone did not settle in time, and the contract now returns all balances. */
    record Closed(String id) implements PaymentEvent {}
}
