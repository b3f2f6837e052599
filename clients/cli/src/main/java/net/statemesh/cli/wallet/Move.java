// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.HourlyLimits;
import net.statemesh.payments.contract.MovePlan;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.WalletCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import picocli.CommandLine.Mixin;

/** {@code wallet move}. */
final class Move extends PotCommand {
    @Mixin
    private final AccountKey key = new AccountKey();

    Move(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        try (ZonePot pot = open()) {
            ZonePot former = pot.requireFormer();
            SigningKey wallet = key.read(session);
            BillingApi billing = pot.billing().orElseThrow();
            JsonNode ledger = pot.ledger(wallet.address()).orElseThrow();
            PaymentsContract.Account account = former.payments().account(wallet.address());
            long cost = Math.max(0, ledger.path("hourlyMicros").asLong());
            MovePlan plan = MovePlan.of(
                    Math.clamp(
                            ledger.path("formerMicros").asLong(),
                            0,
                            account.depositedMicros() - account.withdrawnMicros()),
                    cost,
                    Math.clamp(
                            billing.get("/v1/zone").path("periodSeconds").asLong(),
                            1,
                            Duration.ofDays(1).toSeconds()),
                    former.payments().state().terms());
            if (plan.micros() == 0) {
                throw PaymentErrors.error(
                        PaymentErrors.INSUFFICIENT,
                        "The wallet has nothing in the former pot beyond what its projects need during a move.",
                        "statemesh wallet balance");
            }
            pot.beforeDeposit(session);
            long deadline = WalletCalls.deadlineAfter(pot.payments().chain(), plan.duration());
            Depositor depositor = new Depositor(session, pot, wallet);
            long limit = depositor
                    .funds()
                    .filter(PoolContract.Funds::hasLimit)
                    .map(PoolContract.Funds::hourlyLimitMicros)
                    .orElse(HourlyLimits.byDefault(plan.micros(), cost));
            Call deposit = new WalletCalls(pot.payments(), wallet.address(), deadline)
                    .move(plan.micros(), limit)
                    .signedBy(wallet);
            billing.post(
                    "/payments/move", Json.object().put("input", deposit.input().toString()));
            Depositor.warning(limit, cost).ifPresent(text -> session.console().progress("Warning: " + text));
            return report(
                    Json.object()
                            .put("amountMicros", plan.micros())
                            .put("keptMicros", plan.keptMicros())
                            .put("hourlyLimitMicros", limit)
                            .put("deadline", Instant.ofEpochSecond(deadline).toString()),
                    "The zone moves " + Amounts.format(plan.micros()) + " to its new pot by "
                            + Instant.ofEpochSecond(deadline)
                            + ", with a limit of " + Amounts.format(limit) + " per hour."
                            + (plan.keptMicros() == 0
                                    ? ""
                                    : "\n" + Amounts.format(plan.keptMicros())
                                            + " stays in the former pot, and pays for your projects meanwhile."));
        }
    }
}
