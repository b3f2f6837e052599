// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.cli.Session;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import picocli.CommandLine.Mixin;

/** {@code wallet balance}. */
final class Balance extends PotCommand {
    @Mixin
    private final WalletOption owner = new WalletOption();

    Balance(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Address wallet = owner.address(session);
        try (ZonePot pot = open()) {
            PaymentsContract.Account account = pot.payments().account(wallet);
            Summary summary =
                    new Summary().text("Wallet", "wallet", wallet).amount("Tokens", "tokenMicros", pot.tokens(wallet));
            pot.ledger(wallet)
                    .ifPresent(ledger -> summary.amount(
                                    "Available",
                                    "availableMicros",
                                    ledger.path("availableMicros").asLong())
                            .amount(
                                    "Held",
                                    "heldMicros",
                                    ledger.path("heldMicros").asLong())
                            .amount(
                                    "Spent",
                                    "spentMicros",
                                    ledger.path("spentMicros").asLong())
                            .amount(
                                    "Withdrawing",
                                    "withdrawingMicros",
                                    ledger.path("withdrawingMicros").asLong()));
            summary.amount("Deposited", "depositedMicros", account.depositedMicros())
                    .amount("Withdrawn", "withdrawnMicros", account.withdrawnMicros());
            if (pot.billing().isPresent() || pot.savedLeaves().isPresent()) {
                Earnings earnings = Earnings.of(pot, pot.finalLeaves(), wallet);
                summary.add("Earnings", earnings.text(), "earnings", earnings);
            }
            return report(summary.document(), summary.text());
        }
    }
}
