// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code settlement dispute}. */
final class Dispute extends PotCommand {
    @Parameters(paramLabel = "ROOT", description = "The pending root.")
    private String root = "";

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "What is wrong, or a link to the evidence. It is public on the chain.")
    private String reason = "";

    @Mixin
    private final AccountKey key = new AccountKey();

    Dispute(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Word disputed = HexArguments.hash("ROOT", root);
        try (ZonePot pot = open()) {
            PaymentsContract payments = pot.payments();
            if (payments.pending()
                    .filter(pending -> pending.root().equals(disputed) && !pending.disputed())
                    .isEmpty()) {
                throw PaymentErrors.error(
                        PaymentErrors.INVALID,
                        "ROOT is not pending, or is already disputed.",
                        "statemesh settlement status");
            }
            Terms terms = payments.state().terms();
            SigningKey challenger = key.read(session);
            pot.requireTokens(challenger.address(), terms.bondMicros());
            JsonNode receipt = payments.dispute(Transactor.shared(payments.chain(), challenger), disputed, reason);
            return report(
                    Json.object()
                            .put("transaction", receipt.path("transactionHash").asText()),
                    "The root is frozen. You get the bond of " + Amounts.format(terms.bondMicros()) + " back if "
                            + terms.arbiter() + " upholds the dispute.");
        }
    }
}
