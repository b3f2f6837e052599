// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Mixin: a wallet, by its address or its key. */
final class WalletOption {
    @Parameters(
            arity = "0..1",
            paramLabel = "ADDRESS",
            description = "Address of the wallet (default: that of your key).")
    private @Nullable String address;

    @Mixin
    final AccountKey key = new AccountKey();

    Address address(Session session) {
        return named().orElseGet(() -> key.address(session));
    }

    Optional<Address> named() {
        return Optional.ofNullable(address).map(text -> HexArguments.address("ADDRESS", text));
    }

    /** Reads the key, unless the user has named only an address. */
    Optional<SigningKey> keyIfGiven(Session session) {
        return address == null || key.isNamed() ? Optional.of(key.read(session)) : Optional.empty();
    }
}
