// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Meter;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Deductions;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.period.BillingPeriod;
import net.statemesh.billing.period.Namesakes;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.machine.Json;
import net.statemesh.postgres.Sql;

/** What a project was charged, and the data to check it. A range selects the periods that start in it. */
record Statements(Ledger ledger) {
    private static final int MAX_LINES = 100_000;
    private static final int MAX_PERIODS = 1000;

    JsonNode statement(BilledProject project, long from, long to) {
        requireOrdered(from, to);
        return ledger.read(sql -> statement(sql, project, from, to));
    }

    /** Returns the starts of the newest periods that have charges and still have their evidence. */
    JsonNode periods(BilledProject project, long from, long to) {
        requireOrdered(from, to);
        return Json.tree(Map.of(
                "periods",
                ledger.read(sql -> sql.list(
                        "select distinct period from charge where project = ? and period >= ? and period < ? order by period desc limit ?",
                        row -> time(row.getLong(1)),
                        project.uid(),
                        Math.max(from, Ledger.Position.in(sql).closedUntil() - StoredEvidence.RETENTION.toSeconds()),
                        to,
                        MAX_PERIODS))));
    }

    /** Returns the statement of one period with the records that it was computed from, and its payments. */
    JsonNode evidence(BilledProject project, long start) {
        return ledger.read(sql -> {
            ObjectNode document = statement(sql, project, start, start + 1);
            BillingPeriod period = BillingPeriod.startingAt(sql, start)
                    .filter(_ -> !document.path("lines").isEmpty())
                    .orElseThrow(() -> new StateMeshException(
                            BillingErrors.NOT_FOUND,
                            "The project has no charges in a period that starts at " + time(start) + ".",
                            List.of(),
                            List.of()));
            document.put("from", time(period.from()))
                    .put("to", time(period.to()))
                    .put("feeBasisPoints", period.feeBasisPoints())
                    .put("hourlyRounding", period.hourlyRounding());
            Namesakes namesakes = new Namesakes(sql, period, new Projects(sql).named(project.name(), Instant.EPOCH));
            document.set("evidence", Json.tree(namesakes.evidenceOf(project, StoredEvidence.of(sql, period))));
            document.putArray("payments")
                    .addAll(sql.list(
                            "select wallet, amount, booked from payment join ledger on payment.escrow in (ledger.escrow, former_escrow) where project = ? and period = ?",
                            row -> walletAmount(row).put("booked", time(row.getLong(3))),
                            project.uid(),
                            start));
            return document;
        });
    }

    /**
     * Returns what each wallet that has paid for the project had paid in total, for all projects, at the end of a
     * period. {@code formerMicros} is what it had paid from the zone's former pot besides.
     */
    JsonNode spent(BilledProject project, long until) {
        return Json.tree(Map.of(
                "wallets",
                ledger.read(sql -> sql.list(
                        """
                select wallet, coalesce(sum(amount) filter (where payment.escrow = ledger.escrow), 0),
                    coalesce(sum(amount) filter (where payment.escrow = former_escrow), 0)
                from payment join ledger on payment.escrow in (ledger.escrow, former_escrow)
                where booked <= ? and wallet in (select wallet from payment where project = ?) group by wallet order by wallet
                """, row -> walletAmount(row).put("formerMicros", row.getLong(3)), until, project.uid()))));
    }

    private static ObjectNode statement(Sql sql, BilledProject project, long from, long to) {
        List<ObjectNode> lines = sql.list("""
                select workload, meter, node, node_key, price_nanos, adjustment, sum(quantity), sum(amount), sum(fee), sum(paid)
                from charge where project = ? and period >= ? and period < ? group by 1, 2, 3, 4, 5, 6 order by 1, 2, 3, 4, 5, 6 limit ?
                """, Statements::line, project.uid(), from, to, MAX_LINES + 1);
        if (lines.size() > MAX_LINES) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The statement has more than " + MAX_LINES + " lines.",
                    List.of(),
                    List.of("choose a shorter time with --from and --to"));
        }
        ObjectNode statement = Json.object().put("project", project.name());
        for (String total : List.of("chargeMicros", "feeMicros", "paidMicros")) {
            statement.put(
                    total,
                    lines.stream().mapToLong(line -> line.path(total).asLong()).sum());
        }
        statement.put(
                "paidFromCreditMicros",
                sql.number(
                        "select sum(amount) from payment where project = ? and period >= ? and period < ? and from_credit",
                        project.uid(),
                        from,
                        to));
        List<Deductions.Credit> credits = new Deductions(sql).ofProject(project.uid(), from, to);
        statement.put(
                "creditedMicros",
                credits.stream().mapToLong(Deductions.Credit::micros).sum());
        statement.set("credits", Json.tree(credits));
        statement.putArray("lines").addAll(lines);
        return statement;
    }

    private static ObjectNode line(ResultSet row) throws SQLException {
        return Json.object()
                .put("workload", row.getString(1))
                .put("meter", Meter.valueOf(row.getString(2)).word())
                .put("node", row.getString(3))
                .put("nodeKey", row.getString(4))
                .put("priceNanos", row.getLong(5))
                .put("adjustment", row.getBoolean(6))
                .put("quantity", row.getLong(7))
                .put("chargeMicros", row.getLong(8))
                .put("feeMicros", row.getLong(9))
                .put("paidMicros", row.getLong(10));
    }

    private static ObjectNode walletAmount(ResultSet row) throws SQLException {
        return Json.object().put("wallet", row.getString(1)).put("micros", row.getLong(2));
    }

    static void requireOrdered(long from, long to) {
        if (from > to) {
            throw BillingErrors.invalid("from", time(from), "a time up to " + time(to));
        }
    }

    private static String time(long epochSeconds) {
        return Instant.ofEpochSecond(epochSeconds).toString();
    }
}
