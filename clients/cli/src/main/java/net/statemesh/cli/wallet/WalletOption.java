// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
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
        return address == null ? key.address(session) : HexArguments.address("ADDRESS", address);
    }
}
