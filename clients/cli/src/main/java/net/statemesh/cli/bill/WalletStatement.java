// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.chain.ResultCommand;
import net.statemesh.cli.output.Table;
import picocli.CommandLine.Mixin;

/** {@code wallet statement}. */
final class WalletStatement extends ResultCommand {
    @Mixin
    private final AccountKey key = new AccountKey();

    @Mixin
    private final TimeRange range = new TimeRange();

    @Mixin
    private final ConsoleOption console = new ConsoleOption();

    WalletStatement(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        TimeRange.Bounds bounds = range.resolve(Instant.now());
        try (BillingApi billing = console.open(session)) {
            JsonNode statement = new WalletHolder(billing, key.read(session)).statement(bounds.query());
            return report(statement, text(statement, bounds));
        }
    }

    private static String text(JsonNode statement, TimeRange.Bounds bounds) {
        List<String> lines = new ArrayList<>();
        Table table = new Table("PROJECT", "UID", "PAID");
        for (JsonNode each : statement.path("projects")) {
            table.row(
                    each.path("project").asText() + (each.path("deleted").asBoolean() ? " (deleted)" : ""),
                    each.path("uid").asText(),
                    Amounts.format(each.path("paidMicros").asLong()));
        }
        if (!statement.path("projects").isEmpty()) {
            lines.addAll(table.lines(Integer.MAX_VALUE));
            lines.add("");
        }
        lines.add("The wallet " + statement.path("wallet").asText() + " has paid "
                + Amounts.format(statement.path("paidMicros").asLong()) + " from " + bounds.from() + " to "
                + bounds.to() + ".");
        if (statement.path("refundedMicros").asLong() > 0) {
            lines.add("The zone has refunded "
                    + Amounts.format(statement.path("refundedMicros").asLong()) + " of all its payments.");
        }
        for (JsonNode link : statement.path("links")) {
            lines.add("It is linked to the project " + link.path("project").asText() + ", which costs up to "
                    + Amounts.format(link.path("hourlyMicros").asLong()) + " per hour.");
        }
        return String.join("\n", lines);
    }
}
