// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.payments.evm.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wallet limit}. */
final class SetLimit extends PotCommand {
    @Parameters(
            paramLabel = "AMOUNT",
            description = "Dollars per hour, such as 0.25. With 0, the zone can charge no further usage.")
    private String amount = "";

    @Mixin
    private final AccountKey key = new AccountKey();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    SetLimit(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        long micros = Amounts.parse("AMOUNT", amount);
        try (ZonePot pot = open()) {
            Depositor depositor = new Depositor(session, pot, key.read(session));
            if (!confirmation.despite(session, Depositor.warning(micros, depositor.hourlyCost()))) {
                return 1;
            }
            depositor.setLimit(micros);
            return report(
                    Json.object().put("hourlyLimitMicros", micros),
                    "The zone can charge " + depositor.wallet().address() + " at most " + Amounts.format(micros)
                            + " per hour.");
        }
    }
}
