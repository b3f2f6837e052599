// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code statemesh bill}. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  statemesh bill --month 2026-01 -o csv"})
final class ShowBill implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final UidOption uid = new UidOption();

    @Mixin
    private final TimeRange range = new TimeRange();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: ${COMPLETION-CANDIDATES}. All but table have a line per node.")
    private Output output = Output.TABLE;

    enum Output {
        TABLE,
        WIDE,
        JSON,
        YAML,
        CSV;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    ShowBill(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        TimeRange.Bounds bounds = range.resolve(Instant.now());
        String name = project.name(session);
        ObjectNode bill = JsonNodeFactory.instance
                .objectNode()
                .put("from", bounds.from().toString())
                .put("to", bounds.to().toString());
        try (ApiClient api = session.api();
                BillingApi billing = BillingApi.require(api)) {
            bill.set("zone", billing.get("/v1/zone"));
            JsonNode account = uid.account(billing, name);
            bill.set("account", account);
            bill.setAll((ObjectNode)
                    billing.get("/v1/projects/" + name + "/statement" + bounds.query() + UidOption.of(account)));
        }
        Console console = session.console();
        switch (output) {
            case JSON, YAML -> console.result(Documents.text(bill, Format.valueOf(output.name())));
            case CSV -> StatementCsv.rows(name, StatementLine.in(bill)).forEach(console::result);
            case TABLE, WIDE -> print(bill, bounds, console);
        }
        String problem = bill.at("/zone/problem").asText();
        if (!problem.isEmpty()) {
            console.progress("Warning: billing is delayed, and workloads keep running. " + problem);
        }
        return 0;
    }

    private void print(JsonNode bill, TimeRange.Bounds bounds, Console console) {
        new AccountView(bill.path("account")).print(console);
        console.result("");
        Instant closed = Instant.parse(bill.at("/zone/closedUntil").asText());
        boolean isOpen = closed.isBefore(bounds.to());
        List<StatementLine> lines = StatementLine.in(bill);
        if (lines.isEmpty()) {
            console.result("There are no charges from " + bounds.from()
                    + (isOpen
                            ? " on. Usage is charged every " + bill.at("/zone/periodSeconds") + " seconds."
                            : " to " + bounds.to() + "."));
            printCredits(bill, new Facts(console));
            return;
        }
        table(lines)
                .lines(output == Output.WIDE ? Integer.MAX_VALUE : Table.MAX_COLUMNS)
                .forEach(console::result);
        console.result("");
        Facts facts = new Facts(console);
        long charged = bill.path("chargeMicros").asLong();
        facts.say(
                "Total", Amounts.format(charged) + " from " + bounds.from() + " to " + (isOpen ? closed : bounds.to()));
        Stream.of(
                        Map.entry("Included fee", bill.path("feeMicros").asLong()),
                        Map.entry(
                                "From credit", bill.path("paidFromCreditMicros").asLong()),
                        Map.entry("Unpaid", charged - bill.path("paidMicros").asLong()))
                .filter(part -> part.getValue() > 0)
                .forEach(part -> facts.say(part.getKey(), Amounts.format(part.getValue())));
        printCredits(bill, facts);
    }

    private static void printCredits(JsonNode bill, Facts facts) {
        for (JsonNode credit : bill.path("credits")) {
            facts.say(
                    "Credited",
                    Amounts.format(credit.path("micros").asLong()) + ", because the node "
                            + credit.path("node").asText()
                            + (credit.path("reason").asText().equals("downtime")
                                    ? " was down"
                                    : " failed its challenges"));
        }
    }

    private Table table(List<StatementLine> lines) {
        Table table = new Table(columns("WORKLOAD", "RESOURCE", "QUANTITY", "PRICE", "CHARGE", "NODE"));
        for (StatementLine line : output == Output.WIDE
                ? lines
                : StatementLine.summed(
                        lines, each -> List.of(each.workload(), each.meter(), each.priceNanos(), each.adjustment()))) {
            table.row(columns(
                    line.workload(),
                    line.meter().word() + (line.adjustment() ? " (adjustment)" : ""),
                    line.units() + " " + line.meter().unit(),
                    "$" + line.price(),
                    Amounts.format(line.chargeMicros()),
                    line.node()));
        }
        return table;
    }

    /** The last column is shown only in the wide format. */
    private String[] columns(String... cells) {
        return output == Output.WIDE ? cells : Arrays.copyOf(cells, cells.length - 1);
    }
}
