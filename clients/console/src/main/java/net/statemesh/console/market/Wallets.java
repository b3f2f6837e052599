// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.price.Amounts;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.WalletCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.UnsignedCall;
import net.statemesh.payments.tree.Leaves;
import org.jspecify.annotations.Nullable;

/** Balances, deposits, withdrawals and claims. The billing service pays the gas. */
final class Wallets {
    private final ZoneChain zone;
    private @Nullable Leaves cached;

    Wallets(ZoneChain zone) {
        this.zone = zone;
    }

    JsonNode summary(Address wallet) {
        PaymentsContract payments = zone.payments();
        PaymentsContract.State pot = payments.state();
        PaymentsContract.Account account = payments.account(wallet);
        Address arbiter = pot.terms().arbiter();
        ObjectNode summary = ledger(wallet).deepCopy();
        summary.put("tokenMicros", payments.token().balance(wallet))
                .put("claimedMicros", account.claimedMicros())
                .put("claimableMicros", claimable(account, finalLeaves(payments), wallet))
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
        WalletCalls calls = new WalletCalls(payments, wallet, payment.deadline(payments.chain()));
        UnsignedCall call = switch (payment.kind()) {
            case "deposit" ->
                calls.deposit(atMost(payment, payments.token().balance(wallet).longValueExact(), "the wallet holds"));
            case "withdraw" ->
                calls.requestWithdrawal(
                        atMost(payment, ledger(wallet).path("availableMicros").asLong(), "the available balance is"));
            case "autoClaim" -> calls.setAutoClaim(Amounts.parse("amount", payment.amount()));
            default -> throw Fields.invalid("kind", payment.kind(), "it must be deposit, withdraw, claim or autoClaim");
        };
        return payment.signOrSend(call, calls.deadline(), this::relay);
    }

    /** A claim needs no signature, because the contract pays only the wallet that has earned. */
    private JsonNode claim(PaymentsContract payments, Address wallet) {
        Optional<Leaves> leaves = finalLeaves(payments);
        long due = claimable(payments.account(wallet), leaves, wallet);
        if (due == 0) {
            throw PaymentErrors.error(
                    PaymentErrors.INSUFFICIENT, "Nothing is due to " + wallet + ".", "wait for the next settlement");
        }
        return Json.object()
                .put("paidMicros", due)
                .put(
                        "transaction",
                        relay(leaves.orElseThrow().claim(payments, wallet)).toString());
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

    private static long claimable(PaymentsContract.Account account, Optional<Leaves> leaves, Address wallet) {
        return Math.max(
                0, leaves.map(all -> all.total(wallet, Leaves.Kind.EARNED)).orElse(0L) - account.claimedMicros());
    }

    private Optional<Leaves> finalLeaves(PaymentsContract payments) {
        return payments.lastFinal().map(posted -> leaves(posted.root()));
    }

    private synchronized Leaves leaves(Word root) {
        if (cached == null || !cached.root().equals(root)) {
            cached = Leaves.parse(
                    zone.billing("GET", "/payments/leaves/" + root, null).toString());
        }
        return cached;
    }

    private JsonNode ledger(Address wallet) {
        return zone.billing("GET", "/v1/wallets/" + wallet, null);
    }

    private Word relay(Call call) {
        JsonNode response = zone.billing(
                "POST",
                "/payments/relay",
                Json.object().put("input", call.input().toString()));
        return Fields.hash("transaction", response.path("transaction").asText());
    }
}
