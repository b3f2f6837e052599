// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code settlement resolve}. */
final class Resolve extends PotCommand {
    @Parameters(index = "0", paramLabel = "ROOT", description = "The disputed root.")
    private String root = "";

    @Parameters(
            index = "1",
            paramLabel = "DECISION",
            description = "'uphold' removes the root and returns the bond. 'dismiss' keeps the root.")
    private String decision = "";

    @Mixin
    private final AccountKey key = new AccountKey();

    Resolve(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Word disputed = HexArguments.hash("ROOT", root);
        boolean upheld = decision.equals("uphold");
        if (!upheld && !decision.equals("dismiss")) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID, "DECISION is '" + decision + "', but it must be uphold or dismiss.");
        }
        try (ZonePot pot = open()) {
            return report(
                    Json.object()
                            .put(
                                    "transaction",
                                    pot.send(pot.payments().call("resolve", disputed, upheld), key.read(session))),
                    upheld
                            ? "The root is removed, and the challenger has the bond back."
                            : "The root stands, and the zone's owner has the bond.");
        }
    }
}
