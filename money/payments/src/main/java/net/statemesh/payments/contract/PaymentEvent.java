// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.evm.type.Address;

/** An event of a first-version pot that the ledger must record. */
public sealed interface PaymentEvent {
    /** The idempotency key: chain ID, transaction hash and log index. */
    String id();

    /** Tokens have arrived for a wallet. */
    record Deposited(String id, Address wallet, long micros) implements PaymentEvent {}

    /** When the open period closes, the ledger grants as much of this amount as is available. */
    record WithdrawalRequested(String id, Address wallet, long micros) implements PaymentEvent {}

    /** The zone did not settle in time. Wallets now get their balances back from the contract alone. */
    record Closed(String id) implements PaymentEvent {}
}
