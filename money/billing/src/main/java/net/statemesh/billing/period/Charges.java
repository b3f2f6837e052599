// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.price.Meter;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.metering.rating.Rating;
import net.statemesh.postgres.Sql;

/** The charges and payments of one period, in one transaction. */
record Charges(Sql sql, BillingPeriod period) {
    private static final int ROWS_PER_STATEMENT = 10_000;

    private record Key(String project, String workload, String node, String nodeKey, Meter meter, long priceNanos) {
        static Key of(ChargeLine line) {
            return new Key(
                    line.project(), line.workload(), line.node(), line.nodeKey(), line.meter(), line.priceNanos());
        }
    }

    /** Rates the period, and returns the difference to what was charged for it before. */
    List<ChargeLine> outstanding() {
        List<ChargeLine> rated = Rating.rate(
                period.from(), period.to(), period.feeBasisPoints(), period.rounding(), StoredEvidence.of(sql, period));
        List<ChargeLine> reversals = sql.list(
                "select name, workload, node, node_key, meter, price_nanos, -quantity, -amount, -fee from charge join project on uid = charge.project where period = ?",
                row -> new ChargeLine(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        Meter.valueOf(row.getString(5)),
                        row.getLong(6),
                        row.getLong(7),
                        row.getLong(8),
                        row.getLong(9)),
                period.from());
        if (reversals.isEmpty()) {
            return rated;
        }
        Map<Key, ChargeLine> sums = new LinkedHashMap<>();
        Stream.concat(rated.stream(), reversals.stream())
                .forEach(line -> sums.merge(Key.of(line), line, Charges::plus));
        return sums.values().stream()
                .filter(line -> line.quantity() != 0 || line.chargeMicros() != 0 || line.feeMicros() != 0)
                .toList();
    }

    private static ChargeLine plus(ChargeLine a, ChargeLine b) {
        return new ChargeLine(
                a.project(),
                a.workload(),
                a.node(),
                a.nodeKey(),
                a.meter(),
                a.priceNanos(),
                a.quantity() + b.quantity(),
                a.chargeMicros() + b.chargeMicros(),
                a.feeMicros() + b.feeMicros());
    }

    /** @param booked the end of the period that is being closed, which is a later one for an adjustment */
    void store(Allocation.Result result, long booked) {
        result.charges().stream()
                .gather(Gatherers.windowFixed(ROWS_PER_STATEMENT))
                .forEach(rows -> insert(rows, booked > period.to()));
        List<Allocation.Payment> payments = result.payments();
        sql.update(
                """
                with added as (
                    insert into payment
                    select escrow, wallet, project, ?, ?, kind = 'CREDIT', amount
                    from ledger, unnest(?, ?, ?, ?) given (wallet, project, kind, amount) returning project, amount)
                insert into monthly_spend select ?, project, sum(amount) from added group by project
                on conflict (month, project) do update set amount = monthly_spend.amount + excluded.amount
                """,
                period.from(),
                booked,
                Sql.texts(payments, each -> each.source().wallet()),
                Sql.texts(payments, Allocation.Payment::projectUid),
                Sql.texts(payments, each -> each.source().kind()),
                Sql.numbers(payments, Allocation.Payment::micros),
                Projects.month(Instant.ofEpochSecond(period.from())));
    }

    private void insert(List<Allocation.Charge> rows, boolean adjustment) {
        List<ChargeLine> lines = rows.stream().map(Allocation.Charge::line).toList();
        sql.update(
                "insert into charge select ?, ?, * from unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                period.from(),
                adjustment,
                Sql.texts(rows, Allocation.Charge::projectUid),
                Sql.texts(lines, ChargeLine::workload),
                Sql.texts(lines, ChargeLine::node),
                Sql.texts(lines, ChargeLine::nodeKey),
                Sql.texts(lines, line -> line.meter().name()),
                Sql.numbers(lines, ChargeLine::priceNanos),
                Sql.numbers(lines, ChargeLine::quantity),
                Sql.numbers(lines, ChargeLine::chargeMicros),
                Sql.numbers(lines, ChargeLine::feeMicros),
                Sql.numbers(rows, Allocation.Charge::paidMicros));
    }
}
