// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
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
            Claims claims = new Claims(pot);
            // This checks the leaves before anything is sent.
            claims.earnings(wallet);
            automatic.apply(pot, wallet, this::key);
            long paid = claims.claimEarnings(wallet, this::key) + claims.claimWithdrawals(wallet, this::key);
            Earnings earnings = claims.earnings(wallet);
            return report(
                    earnings.document().put("paidMicros", paid),
                    (paid == 0 ? "Nothing is due" : "Paid " + Amounts.format(paid)) + " to " + wallet + ".\nEarnings: "
                            + earnings.text());
        }
    }

    private SigningKey key() {
        if (unlocked == null) {
            unlocked = owner.key.read(session);
        }
        return unlocked;
    }
}
