// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.api.price.Amounts;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.tree.Leaves;

/** What the final root gives a wallet, and how much of it has been paid. */
record Earnings(
        Address wallet,
        long earnedMicros,
        long claimedMicros,
        long claimableMicros,
        long autoClaimMicros,
        long heldBackMicros) {
    static Earnings of(ZonePot pot, Optional<Leaves> leaves, Address wallet) {
        PaymentsContract.Account account = pot.payments().account(wallet);
        long earned = Math.max(
                account.claimedMicros(),
                leaves.map(all -> all.total(wallet, Leaves.Kind.EARNED)).orElse(0L));
        return new Earnings(
                wallet,
                earned,
                account.claimedMicros(),
                earned - account.claimedMicros(),
                account.autoClaimMicros(),
                Math.max(0, leaves.map(all -> all.credited(wallet)).orElse(0L) - earned));
    }

    /** Adds the earnings in the zone's former pot. */
    Earnings plus(Earnings former) {
        return new Earnings(
                wallet,
                earnedMicros + former.earnedMicros,
                claimedMicros + former.claimedMicros,
                claimableMicros + former.claimableMicros,
                autoClaimMicros,
                heldBackMicros);
    }

    ObjectNode document() {
        return (ObjectNode) Json.tree(this);
    }

    String text() {
        return Amounts.format(claimableMicros) + " to claim · " + Amounts.format(claimedMicros) + " paid"
                + (heldBackMicros == 0 ? "" : " · " + Amounts.format(heldBackMicros) + " held back")
                + (autoClaimMicros == 0 ? "" : " · claimed automatically from " + Amounts.format(autoClaimMicros));
    }
}
