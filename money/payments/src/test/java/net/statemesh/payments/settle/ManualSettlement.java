// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.contract.PaymentsContract;

/** A zone's settlement that takes steps only when a test says so. */
public record ManualSettlement(Settlement service) {
    public ManualSettlement(PaymentsContract payments, SigningKey settler, SettlementLedger ledger) {
        this(new Settlement(payments, settler, ledger));
    }

    public void step() {
        service.follower.catchUp();
        service.settler.step();
        service.payouts.step();
    }
}
