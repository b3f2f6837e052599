// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.evm.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wallet deposit}. */
final class Deposit extends PotCommand {
    @Parameters(paramLabel = "AMOUNT", description = "Dollars, such as 25 or 1.50.")
    private String amount = "";

    @Mixin
    private final AccountKey key = new AccountKey();

    Deposit(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        long micros = Amounts.parsePositive("AMOUNT", amount);
        try (ZonePot pot = open()) {
            SigningKey wallet = key.read(session);
            pot.requireTokens(wallet.address(), micros);
            pot.beforeDeposit(session);
            String hash = pot.submit(new SignedCalls(pot.payments(), wallet).deposit(micros), () -> wallet);
            return report(
                    Json.object().put("transaction", hash).put("amountMicros", micros),
                    "Deposited " + Amounts.format(micros) + " for " + wallet.address() + ".");
        }
    }
}
