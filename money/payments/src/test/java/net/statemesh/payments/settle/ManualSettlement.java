// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.Optional;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;

/** A zone's settlement that takes steps only when a test says so. */
public record ManualSettlement(Settlement service) {
    public ManualSettlement(PaymentsContract payments, SigningKey settler, SettlementLedger ledger) {
        this(new Settlement(payments, settler, ledger));
    }

    public ManualSettlement(PoolContract pool, SigningKey settler, PoolLedger ledger) {
        this(new Settlement(pool, settler, ledger, Optional.empty()));
    }

    public void step() {
        service.steps.values().forEach(Runnable::run);
    }
}
