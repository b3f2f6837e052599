// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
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
            List<PaymentsContract.Account> accounts = pot.withFormer().stream()
                    .map(each -> each.payments().account(wallet))
                    .toList();
            Optional<JsonNode> inLedger = pot.ledger(wallet);
            Summary summary =
                    new Summary().text("Wallet", "wallet", wallet).amount("Tokens", "tokenMicros", pot.tokens(wallet));
            inLedger.ifPresent(ledger -> summary.amount(
                            "Available",
                            "availableMicros",
                            ledger.path("availableMicros").asLong())
                    .amount("Held", "heldMicros", ledger.path("heldMicros").asLong())
                    .amount("Spent", "spentMicros", ledger.path("spentMicros").asLong())
                    .amount(
                            "Withdrawing",
                            "withdrawingMicros",
                            ledger.path("withdrawingMicros").asLong()));
            pot.payments().pool().ifPresent(pool -> addPool(summary, pool.funds(wallet), inLedger));
            summary.amount(
                            "Deposited",
                            "depositedMicros",
                            accounts.stream()
                                    .mapToLong(PaymentsContract.Account::depositedMicros)
                                    .sum())
                    .amount(
                            "Withdrawn",
                            "withdrawnMicros",
                            accounts.stream()
                                    .mapToLong(PaymentsContract.Account::withdrawnMicros)
                                    .sum());
            if (pot.billing().isPresent() || pot.savedLeaves().isPresent()) {
                Earnings earnings = new Claims(pot).earnings(wallet);
                summary.add("Earnings", earnings.text(), "earnings", earnings);
            }
            return report(summary.document(), summary.text());
        }
    }

    private void addPool(Summary summary, PoolContract.Funds funds, Optional<JsonNode> ledger) {
        summary.amount("On the chain", "chainBalanceMicros", funds.balanceMicros())
                .add(
                        "Limit",
                        funds.hasLimit()
                                ? Amounts.format(funds.hourlyLimitMicros()) + " per hour"
                                : "none yet, so the zone can charge nothing",
                        "hourlyLimitMicros",
                        funds.hourlyLimitMicros());
        if (funds.requestedMicros() > 0) {
            Instant due = Instant.ofEpochSecond(funds.payableAt());
            summary.add(
                    "Requested",
                    Amounts.format(funds.requestedMicros()) + ", which anyone can have paid from " + due,
                    "requestedMicros",
                    funds.requestedMicros());
        }
        ledger.ifPresent(found -> {
            if (found.path("refundedMicros").asLong() > 0) {
                long refunded = found.path("refundedMicros").asLong();
                summary.add(
                        "Refunded",
                        Amounts.format(refunded) + ", which no longer counts as spent",
                        "refundedMicros",
                        refunded);
            }
            long former = found.path("formerMicros").asLong();
            if (found.path("movingMicros").asLong() > 0) {
                summary.amount(
                        "Moving", "movingMicros", found.path("movingMicros").asLong());
            }
            if (former > 0) {
                summary.add(
                        "Former pot",
                        Amounts.format(former) + " of the available balance; see 'statemesh wallet move'",
                        "formerMicros",
                        former);
            } else {
                Depositor.warning(
                                funds.hourlyLimitMicros(),
                                found.path("hourlyMicros").asLong())
                        .ifPresent(text -> session.console().progress("Warning: " + text));
            }
        });
    }
}
