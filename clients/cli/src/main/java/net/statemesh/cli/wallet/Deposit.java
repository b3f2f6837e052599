// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.OptionalLong;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.evm.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wallet deposit}. */
final class Deposit extends PotCommand {
    @Parameters(paramLabel = "AMOUNT", description = "Dollars, such as 25 or 1.50.")
    private String amount = "";

    @Option(
            names = "--hourly-limit",
            paramLabel = "AMOUNT",
            description =
                    "The most dollars that the zone can charge the wallet per hour (default: the wallet's limit; at first twice the cost of its projects, and at least the deposit divided over a week).")
    private @Nullable String hourlyLimit;

    @Mixin
    private final AccountKey key = new AccountKey();

    Deposit(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        long micros = Amounts.parsePositive("AMOUNT", amount);
        OptionalLong limit = hourlyLimit == null
                ? OptionalLong.empty()
                : OptionalLong.of(Amounts.parse("--hourly-limit", hourlyLimit));
        try (ZonePot pot = open()) {
            SigningKey wallet = key.read(session);
            pot.requireTokens(wallet.address(), micros);
            pot.beforeDeposit(session);
            Depositor depositor = new Depositor(session, pot, wallet);
            String hash = depositor.deposit(micros, limit);
            depositor.showLimit();
            return report(
                    Json.object().put("transaction", hash).put("amountMicros", micros),
                    "Deposited " + Amounts.format(micros) + " for " + wallet.address() + ".");
        }
    }
}
