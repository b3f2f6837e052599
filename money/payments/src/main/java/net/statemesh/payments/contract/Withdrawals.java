// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import net.statemesh.evm.type.Address;

/**
 * What a wallet can request from a zone.
 *
 * @param ledger the wallet's summary from the zone's billing service, if that is available
 */
public record Withdrawals(PaymentsContract payments, Address wallet, Optional<JsonNode> ledger) {
    /** Returns the amount that is neither held for projects nor, in a second-version pot, already requested. */
    public long available() {
        if (payments.pool().isEmpty()) {
            PaymentsContract.Account account = payments.account(wallet);
            return Math.min(
                    account.depositedMicros() - account.withdrawnMicros(), inLedger("availableMicros", Long.MAX_VALUE));
        }
        PoolContract.Funds funds = payments.pool().get().funds(wallet);
        return Math.clamp(
                inLedger("availableMicros", Long.MAX_VALUE) - inLedger("withdrawingMicros", 0),
                0,
                fromFormer() + funds.balanceMicros() - funds.requestedMicros());
    }

    /** Returns the part of {@link #available} that must be requested from the zone's former pot. */
    public long fromFormer() {
        return Math.clamp(inLedger("formerMicros", 0), 0, Long.MAX_VALUE / 2);
    }

    /** Returns the most that one request can withdraw. */
    public long fromOnePot() {
        return Math.max(fromFormer(), available() - fromFormer());
    }

    /**
     * Returns how much of an amount to request from the former pot. Charges use that pot first and would reduce a request for all of it, so
     * an amount is split only if neither pot covers it.
     */
    public long formerPartOf(long micros) {
        return micros > fromFormer() && micros <= available() - fromFormer() ? 0 : Math.min(micros, fromFormer());
    }

    /** Returns the amount to sign in order to withdraw this much more from the current pot. */
    public long requestFor(long micros) {
        return micros
                + payments.pool()
                        .map(pool -> pool.funds(wallet).requestedMicros())
                        .orElse(0L);
    }

    private long inLedger(String field, long otherwise) {
        return ledger.map(found -> found.path(field).asLong()).orElse(otherwise);
    }
}
