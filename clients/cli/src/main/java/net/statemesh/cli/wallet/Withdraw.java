// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.OptionalLong;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.contract.Withdrawals;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.settle.Settlement;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wallet withdraw} only requests the withdrawal. The zone pays when this billing period is settled. */
final class Withdraw extends PotCommand {
    @Parameters(paramLabel = "AMOUNT", description = "Dollars, such as 25 or 1.50, or 'all'.")
    private String amount = "";

    @Mixin
    private final AccountKey key = new AccountKey();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    Withdraw(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        OptionalLong wanted =
                amount.equals("all") ? OptionalLong.empty() : OptionalLong.of(Amounts.parsePositive("AMOUNT", amount));
        try (ZonePot pot = open()) {
            SigningKey wallet = key.read(session);
            Optional<JsonNode> ledger = pot.ledger(wallet.address());
            Withdrawals withdrawals = new Withdrawals(pot.payments(), wallet.address(), ledger);
            long available =
                    pot.routes().endsWith(Settlement.FORMER) ? withdrawals.fromFormer() : withdrawals.available();
            long micros = wanted.orElse(available);
            if (micros <= 0 || micros > available) {
                throw PaymentErrors.error(
                        PaymentErrors.INSUFFICIENT,
                        "AMOUNT is '" + amount + "', but " + Amounts.format(available) + " is available.",
                        "statemesh wallet balance",
                        "stop applications to release the amount that they hold");
            }
            if (!confirmation.despite(session, ledger.flatMap(found -> pauseBy(found, micros)))) {
                return 1;
            }
            long fromFormer = pot.payments().pool().isPresent() ? withdrawals.formerPartOf(micros) : 0;
            String hash = "";
            if (fromFormer > 0) {
                hash = request(pot.requireFormer(), wallet, fromFormer);
            }
            if (micros > fromFormer) {
                hash = request(pot, wallet, withdrawals.requestFor(micros - fromFormer));
            }
            return report(
                    Json.object().put("transaction", hash).put("amountMicros", micros),
                    "Requested " + Amounts.format(micros) + ". The zone pays it to " + wallet.address()
                            + " when the current billing period is settled."
                            + (pot.payments().pool().isPresent() && micros > fromFormer
                                    ? "\nIf it does not, 'statemesh wallet claim' has it paid after 23 hours."
                                    : ""));
        }
    }

    private static String request(ZonePot pot, SigningKey wallet, long micros) {
        return pot.submit(new SignedCalls(pot.payments(), wallet).requestWithdrawal(micros), () -> wallet);
    }

    /** Returns a warning if the remaining balance cannot renew the holds that keep the wallet's projects running. */
    private static Optional<String> pauseBy(JsonNode ledger, long micros) {
        long left = Math.max(
                0,
                ledger.path("availableMicros").asLong()
                        - ledger.path("withdrawingMicros").asLong()
                        - micros);
        long required = ledger.path("requiredMicros").asLong();
        return left >= required
                ? Optional.empty()
                : Optional.of("The projects of this wallet will be paused within a few billing periods: two periods"
                        + " cost " + Amounts.format(required) + ", but " + Amounts.format(left) + " will be left.");
    }
}
