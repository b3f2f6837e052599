// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.tree.Leaves;
import picocli.CommandLine.Mixin;

/**
 * {@code wallet exit}. In a second-version pot, the first run requests the whole balance, and a run after the notice period has it paid. In a
 * first-version pot, the first run closes the pot, which fails unless the zone has stopped settling, and a run after the proof period pays.
 */
final class Exit extends PotCommand {
    private static final int PROOFS_PER_TRANSACTION = 100;

    @Mixin
    private final WalletOption owner = new WalletOption();

    Exit(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Address wallet = owner.address(session);
        try (ZonePot pot = open()) {
            PaymentsContract payments = pot.payments();
            SigningKey payer = owner.key.read(session);
            long now = payments.chain().block().timeSeconds();
            if (payments.pool().isPresent()) {
                return force(pot, payments.pool().get(), wallet, payer);
            }
            if (!payments.state().closed() || now < payments.view("exitOpensAt").asLong()) {
                return begin(pot, payer, now);
            }
            long micros = payments.view("exitAmount", wallet).asLong();
            if (micros > 0) {
                pot.send(payments.call("exit", wallet), payer);
            }
            return report(
                    Json.object().put("paidMicros", micros), "Paid " + Amounts.format(micros) + " to " + wallet + ".");
        }
    }

    private int force(ZonePot pot, PoolContract pool, Address wallet, SigningKey payer) {
        PaymentsContract payments = pot.payments();
        long before = pool.funds(wallet).withdrawnMicros();
        if (payments.chain().accepts(payments.call("withdraw", wallet))) {
            pot.send(payments.call("withdraw", wallet), payer);
        }
        pot.savedLeaves()
                .filter(leaves -> leaves.total(wallet, Leaves.Kind.REFUNDED)
                        > pool.funds(wallet).refundedMicros())
                .map(leaves -> leaves.refund(payments, wallet))
                .filter(payments.chain()::accepts)
                .ifPresent(refund -> pot.send(refund, payer));
        PoolContract.Funds funds = pool.funds(wallet);
        long paid = funds.withdrawnMicros() - before;
        if (funds.balanceMicros() > funds.requestedMicros() && payer.address().equals(wallet)) {
            pot.send(payments.call("requestWithdrawal", wallet, funds.balanceMicros(), 0, Bytes.EMPTY), payer);
            funds = pool.funds(wallet);
        } else if (funds.balanceMicros() > 0 && funds.requestedMicros() == 0 && paid == 0) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "Only the wallet " + wallet + " can request its balance.",
                    "pass its key with --key FILE");
        }
        ObjectNode document = Json.object().put("paidMicros", paid);
        String text = "Paid " + Amounts.format(paid) + " to " + wallet + ".";
        if (funds.requestedMicros() == 0) {
            return report(document, text);
        }
        Instant due = Instant.ofEpochSecond(funds.payableAt());
        return report(
                document.put("exitOpensAt", due.toString()),
                (paid == 0 ? "" : text + "\n") + Amounts.format(funds.requestedMicros())
                        + " is requested. Unless the zone pays it sooner, run this command again after " + due + ".");
    }

    private int begin(ZonePot pot, SigningKey payer, long now) {
        PaymentsContract payments = pot.payments();
        Optional<Leaves> leaves =
                pot.savedLeaves().flatMap(_ -> payments.lastFinal()).map(last -> pot.leaves(last.root()));
        if (!payments.state().closed()) {
            long closableAt = payments.view("lastSettled").asLong()
                    + payments.state().terms().exitSeconds();
            if (now < closableAt) {
                throw PaymentErrors.error(
                        PaymentErrors.REVERTED,
                        "The pot can be closed only if the zone settles nothing until "
                                + Instant.ofEpochSecond(closableAt) + ".",
                        "statemesh wallet withdraw all");
            }
            pot.send(payments.call("close"), payer);
        }
        leaves.ifPresent(all -> prove(pot, all, payer));
        Instant opens = Instant.ofEpochSecond(payments.view("exitOpensAt").asLong());
        return report(
                Json.object().put("paidMicros", 0).put("exitOpensAt", opens.toString()),
                "The pot is closed. Run this command again after " + opens + " to be paid."
                        + (leaves.isPresent()
                                ? ""
                                : "\nUnless someone passes --leaves FILE before then, all wallets share the zone's past charges in proportion."));
    }

    private void prove(ZonePot pot, Leaves leaves, SigningKey payer) {
        leaves.all().stream()
                .filter(leaf -> leaf.kind() == Leaves.Kind.SPENT && leaf.totalMicros() > 0)
                .filter(leaf -> pot.payments()
                                .view("accountOf", leaf.wallet())
                                .get("provenSpent")
                                .asLong()
                        == 0)
                .map(leaf -> List.of(leaf.wallet(), leaf.totalMicros(), leaves.proof(leaf.wallet(), leaf.kind())))
                .gather(Gatherers.windowFixed(PROOFS_PER_TRANSACTION))
                .forEach(batch -> {
                    pot.send(pot.payments().call("proveSpent", batch), payer);
                    session.console().progress("Proved the spending of " + batch.size() + " wallets.");
                });
    }
}
