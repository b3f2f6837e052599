// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.List;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wallet send}. */
final class SendTokens extends PotCommand {
    @Parameters(index = "0", paramLabel = "ADDRESS", description = "The recipient's wallet.")
    private String address = "";

    @Parameters(index = "1", paramLabel = "AMOUNT", description = "Dollars, such as 25 or 1.50.")
    private String amount = "";

    @Mixin
    private final AccountKey key = new AccountKey();

    SendTokens(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Address recipient = HexArguments.address("ADDRESS", address);
        long micros = Amounts.parsePositive("AMOUNT", amount);
        try (ZonePot pot = open()) {
            Contract token = pot.payments().token().contract();
            if (List.of(
                            token.address(),
                            pot.payments().pot().payments(),
                            pot.payments().pot().successor().payments(),
                            pot.withFormer().getLast().payments().pot().payments(),
                            token.view("bridge").asAddress())
                    .contains(recipient)) {
                throw PaymentErrors.error(
                        PaymentErrors.INVALID,
                        "ADDRESS is a contract that cannot return tokens that are sent to it.",
                        "statemesh wallet deposit AMOUNT");
            }
            SigningKey sender = key.read(session);
            pot.requireTokens(sender.address(), micros);
            String hash = pot.send(token.call("transfer", recipient, micros), sender);
            return report(
                    Json.object().put("transaction", hash).put("amountMicros", micros),
                    "Sent " + Amounts.format(micros) + " to " + recipient + ".");
        }
    }
}
