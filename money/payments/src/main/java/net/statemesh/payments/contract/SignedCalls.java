// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.evm.Call;

/** The {@link WalletCalls} of a wallet whose key is at hand. */
public record SignedCalls(PaymentsContract payments, SigningKey wallet) {
    public Call deposit(long micros) {
        return calls().deposit(micros).signedBy(wallet);
    }

    public Call requestWithdrawal(long micros) {
        return calls().requestWithdrawal(micros).signedBy(wallet);
    }

    /** Zero turns automatic claims off. */
    public Call setAutoClaim(long thresholdMicros) {
        return calls().setAutoClaim(thresholdMicros).signedBy(wallet);
    }

    public Call setLimit(long hourlyMicros) {
        return calls().setLimit(hourlyMicros).signedBy(wallet);
    }

    /** See {@link WalletCalls#deposit(long, long)}. */
    public Call deposit(long micros, long firstLimitMicros) {
        return calls().deposit(micros, firstLimitMicros).signedBy(wallet);
    }

    private WalletCalls calls() {
        return new WalletCalls(payments, wallet.address(), WalletCalls.nextDeadline(payments));
    }
}
