// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.Optional;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.tree.Leaves;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** {@code wallet claim}. */
final class Claim extends PotCommand {
    @Mixin
    private final WalletOption owner = new WalletOption();

    @Mixin
    private final AutoClaimOption automatic = new AutoClaimOption();

    private @Nullable SigningKey unlocked;

    Claim(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Address wallet = owner.address(session);
        try (ZonePot pot = open()) {
            Optional<Leaves> leaves = pot.finalLeaves();
            automatic.apply(pot, wallet, this::key);
            long paid = leaves.map(all -> pay(pot, all, wallet)).orElse(0L);
            Earnings earnings = Earnings.of(pot, leaves, wallet);
            return report(
                    earnings.document().put("paidMicros", paid),
                    (paid == 0 ? "Nothing is due" : "Paid " + Amounts.format(paid)) + " to " + wallet + ".\nEarnings: "
                            + earnings.text());
        }
    }

    private long pay(ZonePot pot, Leaves leaves, Address wallet) {
        PaymentsContract payments = pot.payments();
        PaymentsContract.Account account = payments.account(wallet);
        long earned = Math.max(0, leaves.total(wallet, Leaves.Kind.EARNED) - account.claimedMicros());
        long withdrawn = payments.state().closed()
                ? 0
                : Math.max(0, leaves.total(wallet, Leaves.Kind.WITHDRAWN) - account.withdrawnMicros());
        if (earned > 0) {
            pot.submit(leaves.claim(payments, wallet), this::key);
        }
        if (withdrawn > 0) {
            pot.submit(leaves.withdraw(payments, wallet), this::key);
        }
        return earned + withdrawn;
    }

    private SigningKey key() {
        if (unlocked == null) {
            unlocked = owner.key.read(session);
        }
        return unlocked;
    }
}
