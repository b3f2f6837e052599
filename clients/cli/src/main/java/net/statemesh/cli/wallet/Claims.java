// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.tree.Leaves;

/** What a zone's pots owe to wallets. A zone that has migrated has two pots. The leaves are read once, and can be shared between instances. */
record Claims(ZonePot zone, Map<Pot, Optional<Leaves>> knownLeaves) {
    Claims(ZonePot zone) {
        this(zone, new HashMap<>());
    }

    Earnings earnings(Address wallet) {
        return zone.withFormer().stream()
                .map(pot -> Earnings.of(pot, leavesOf(pot), wallet))
                .reduce(Earnings::plus)
                .orElseThrow();
    }

    /** Claims the wallet's earnings, and returns what was paid. */
    long claimEarnings(Address wallet, Supplier<SigningKey> payer) {
        long paid = 0;
        for (ZonePot pot : zone.withFormer()) {
            long before = pot.payments().account(wallet).claimedMicros();
            leavesOf(pot).ifPresent(leaves -> claim(pot, leaves, wallet, before, payer));
            paid += pot.payments().account(wallet).claimedMicros() - before;
        }
        return paid;
    }

    /** Has the wallet's due withdrawals paid, and returns their amount. */
    long claimWithdrawals(Address wallet, Supplier<SigningKey> payer) {
        long paid = 0;
        for (ZonePot pot : zone.withFormer()) {
            PaymentsContract payments = pot.payments();
            long before = payments.account(wallet).withdrawnMicros();
            if (payments.pool().isEmpty()) {
                leavesOf(pot)
                        .filter(leaves -> leaves.total(wallet, Leaves.Kind.WITHDRAWN) > before
                                && !payments.state().closed())
                        .ifPresent(leaves -> pot.submit(leaves.withdraw(payments, wallet), payer));
            } else if (payments.chain().accepts(payments.call("withdraw", wallet))) {
                pot.send(payments.call("withdraw", wallet), payer.get());
            }
            paid += payments.account(wallet).withdrawnMicros() - before;
        }
        return paid;
    }

    private static void claim(
            ZonePot pot, Leaves leaves, Address wallet, long claimedMicros, Supplier<SigningKey> payer) {
        PaymentsContract payments = pot.payments();
        if (leaves.total(wallet, Leaves.Kind.HELD) > claimedMicros
                && payments.chain().accepts(leaves.claimHeld(payments, wallet))) {
            pot.send(leaves.claimHeld(payments, wallet), payer.get());
        } else if (leaves.total(wallet, Leaves.Kind.EARNED) > claimedMicros) {
            pot.submit(leaves.claim(payments, wallet), payer);
        }
    }

    private Optional<Leaves> leavesOf(ZonePot pot) {
        return knownLeaves.computeIfAbsent(pot.payments().pot(), _ -> pot.finalLeaves());
    }
}
