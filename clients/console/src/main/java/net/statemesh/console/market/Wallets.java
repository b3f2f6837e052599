// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.price.Amounts;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.MovePlan;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.WalletCalls;
import net.statemesh.payments.contract.Withdrawals;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.UnsignedCall;
import net.statemesh.payments.settle.Settlement;
import net.statemesh.payments.tree.Leaves;

/** Balances, deposits, withdrawals and claims. The billing service pays the gas. */
final class Wallets {
    private final ZoneChain zone;
    private final Map<Pot, Leaves> cached = new HashMap<>();

    Wallets(ZoneChain zone) {
        this.zone = zone;
    }

    JsonNode summary(Address wallet) {
        PaymentsContract payments = zone.payments();
        PaymentsContract.State pot = payments.state();
        PaymentsContract.Account account = payments.account(wallet);
        Address arbiter = pot.terms().arbiter();
        ObjectNode summary = ledger(wallet).deepCopy();
        List<PaymentsContract> pots = withFormer(payments);
        Optional<PoolContract.Funds> funds = payments.pool().map(pool -> pool.funds(wallet));
        long movable = pots.size() == 1 ? 0 : movePlan(pots.getLast(), summary).micros();
        summary.put("potVersion", payments.pot().version())
                .put(
                        "hourlyLimitMicros",
                        funds.filter(PoolContract.Funds::hasLimit)
                                .map(PoolContract.Funds::hourlyLimitMicros)
                                .orElse(null))
                .put("withdrawableMicros", new Withdrawals(payments, wallet, Optional.of(summary)).fromOnePot())
                .put("movableMicros", movable);
        summary.put("tokenMicros", payments.token().balance(wallet))
                .put(
                        "claimedMicros",
                        pots.stream()
                                .mapToLong(each -> each.account(wallet).claimedMicros())
                                .sum())
                .put(
                        "claimableMicros",
                        pots.stream().mapToLong(each -> claimable(each, wallet)).sum())
                .put("autoClaimMicros", account.autoClaimMicros())
                .put("hourlyCapMicros", pot.hourlyCapMicros())
                .put("arbiter", List.of(pot.owner(), pot.settler()).contains(arbiter) ? null : arbiter.toString());
        return summary.set("pot", Json.tree(payments.pot()));
    }

    JsonNode pay(Payment payment) {
        PaymentsContract payments = zone.payments();
        Address wallet = payment.wallet();
        if (payment.kind().equals("claim")) {
            return claim(payments, wallet);
        }
        if (payment.kind().equals("move")) {
            return move(payments, payment);
        }
        if (payment.kind().equals("withdraw")) {
            return withdraw(payments, payment);
        }
        WalletCalls calls = callsOf(payments, payment);
        UnsignedCall call = switch (payment.kind()) {
            case "deposit" -> {
                payments.pot().requireSafeForDeposits();
                yield calls.deposit(
                        atMost(payment, payments.token().balance(wallet).longValueExact(), "the wallet holds"),
                        payment.firstLimitMicros());
            }
            case "limit" -> calls.setLimit(Amounts.parse("amount", payment.amount()));
            case "autoClaim" -> calls.setAutoClaim(Amounts.parse("amount", payment.amount()));
            default ->
                throw Fields.invalid(
                        "kind", payment.kind(), "it must be deposit, withdraw, limit, move, claim or autoClaim");
        };
        return payment.signOrSend(call, calls.deadline(), signed -> relay(payments, payments, signed));
    }

    /** One signature reaches one pot, so the amount must not exceed what one of them has. */
    private JsonNode withdraw(PaymentsContract payments, Payment payment) {
        Withdrawals withdrawals = new Withdrawals(payments, payment.wallet(), Optional.of(ledger(payment.wallet())));
        long micros = atMost(payment, withdrawals.fromOnePot(), "the available balance is");
        boolean isFormer = withdrawals.formerPartOf(micros) > 0;
        PaymentsContract source = isFormer ? withFormer(payments).getLast() : payments;
        WalletCalls calls = callsOf(source, payment);
        return payment.signOrSend(
                calls.requestWithdrawal(isFormer ? micros : withdrawals.requestFor(micros)),
                calls.deadline(),
                signed -> relay(payments, source, signed));
    }

    private JsonNode move(PaymentsContract payments, Payment payment) {
        payments.pot().requireSafeForDeposits();
        PaymentsContract former =
                zone.former().orElseThrow(() -> Fields.invalid("kind", "move", "the zone has no former pot"));
        MovePlan plan = movePlan(former, ledger(payment.wallet()));
        long deadline = payment.deadline(() -> WalletCalls.deadlineAfter(payments.chain(), plan.duration()));
        return payment.signOrSend(
                new WalletCalls(payments, payment.wallet(), deadline)
                        .move(payment.micros(), payment.firstLimitMicros()),
                deadline,
                signed -> {
                    zone.billing(
                            "POST",
                            "/payments/move",
                            Json.object().put("input", signed.input().toString()));
                    // The zone sends the transaction later.
                    return Word.ZERO;
                });
    }

    private MovePlan movePlan(PaymentsContract former, JsonNode ledger) {
        return MovePlan.of(
                ledger.path("formerMicros").asLong(),
                ledger.path("hourlyMicros").asLong(),
                zone.billing("GET", "/v1/zone", null).path("periodSeconds").asLong(),
                former.state().terms());
    }

    private static WalletCalls callsOf(PaymentsContract payments, Payment payment) {
        return new WalletCalls(payments, payment.wallet(), payment.deadline(() -> WalletCalls.nextDeadline(payments)));
    }

    /** A claim needs no signature, because the contract pays only the wallet that has earned. */
    private JsonNode claim(PaymentsContract payments, Address wallet) {
        ObjectNode result = Json.object();
        for (PaymentsContract pot : withFormer(payments)) {
            if (claimable(pot, wallet) > 0) {
                long before = pot.account(wallet).claimedMicros();
                Word hash = relay(payments, pot, finalLeaves(pot).orElseThrow().claim(pot, wallet));
                result.put(
                                "paidMicros",
                                result.path("paidMicros").asLong()
                                        + pot.account(wallet).claimedMicros()
                                        - before)
                        .put("transaction", hash.toString());
            }
        }
        if (result.isEmpty()) {
            throw PaymentErrors.error(
                    PaymentErrors.INSUFFICIENT, "Nothing is due to " + wallet + ".", "wait for the next settlement");
        }
        return result;
    }

    private List<PaymentsContract> withFormer(PaymentsContract payments) {
        return Stream.concat(Stream.of(payments), payments.pool().flatMap(_ -> zone.former()).stream())
                .toList();
    }

    private static long atMost(Payment payment, long limitMicros, String limit) {
        if (payment.micros() > limitMicros) {
            throw PaymentErrors.error(
                    PaymentErrors.INSUFFICIENT,
                    "The amount is " + Amounts.format(payment.micros()) + ", but " + limit + " "
                            + Amounts.format(limitMicros) + ".");
        }
        return payment.micros();
    }

    private long claimable(PaymentsContract pot, Address wallet) {
        long earned = finalLeaves(pot)
                .map(all -> all.total(wallet, Leaves.Kind.EARNED))
                .orElse(0L);
        return Math.max(0, earned - pot.account(wallet).claimedMicros());
    }

    private Optional<Leaves> finalLeaves(PaymentsContract pot) {
        return pot.lastFinal().map(posted -> leaves(pot.pot(), posted.root()));
    }

    private synchronized Leaves leaves(Pot pot, Word root) {
        Leaves leaves = cached.get(pot);
        if (leaves == null || !leaves.root().equals(root)) {
            leaves = Leaves.parse(
                    zone.billing("GET", "/payments/leaves/" + root, null).toString());
            cached.put(pot, leaves);
        }
        return leaves;
    }

    private JsonNode ledger(Address wallet) {
        return zone.billing("GET", "/v1/wallets/" + wallet, null);
    }

    private Word relay(PaymentsContract current, PaymentsContract target, Call call) {
        JsonNode response = zone.billing(
                "POST",
                "/payments" + (target.pot().equals(current.pot()) ? "" : Settlement.FORMER) + "/relay",
                Json.object().put("input", call.input().toString()));
        return Fields.hash("transaction", response.path("transaction").asText());
    }
}
