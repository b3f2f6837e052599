// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.function.Supplier;
import net.statemesh.api.price.Amounts;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.SignedCalls;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: {@code --auto-claim}. */
final class AutoClaimOption {
    @Option(
            names = "--auto-claim",
            paramLabel = "AMOUNT",
            description =
                    "Have the zone pay out whenever this many dollars are due, or 'off'. It needs the wallet's key.")
    private @Nullable String threshold;

    boolean isGiven() {
        return threshold != null;
    }

    void apply(ZonePot pot, Address wallet, Supplier<SigningKey> key) {
        if (threshold == null) {
            return;
        }
        long micros = threshold.equals("off") ? 0 : Amounts.parsePositive("--auto-claim", threshold);
        SigningKey signer = key.get();
        if (!signer.address().equals(wallet)) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The earnings belong to " + wallet + ", but the key is that of " + signer.address() + ".",
                    "pass the owner's key with --key FILE");
        }
        pot.submit(new SignedCalls(pot.payments(), signer).setAutoClaim(micros), () -> signer);
    }
}
