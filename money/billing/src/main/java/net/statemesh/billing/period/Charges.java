// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.price.Meter;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.metering.evidence.Evidence;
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

    /** Rates the period, and returns each project's difference to what it was charged for it before. */
    Map<BilledProject, List<ChargeLine>> outstanding() {
        List<BilledProject> projects = new Projects(sql).all(Instant.ofEpochSecond(period.from()));
        Map<BilledProject, List<ChargeLine>> rated = rated(new Namesakes(sql, period, projects));
        Map<String, List<ChargeLine>> reversals = reversals();
        projects.stream()
                .filter(project -> reversals.containsKey(project.uid()))
                .forEach(project -> rated.putIfAbsent(project, List.of()));
        rated.replaceAll((project, lines) -> difference(lines, reversals.getOrDefault(project.uid(), List.of())));
        rated.values().removeIf(List::isEmpty);
        return rated;
    }

    /** Returns what each project has not paid of its earlier charges for the period, by UID. */
    Map<String, Long> unpaid() {
        return sql
                .list(
                        "select project, greatest(0, sum(amount - paid)) from charge where period = ? group by project",
                        row -> Map.entry(row.getString(1), row.getLong(2)),
                        period.from())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Map<BilledProject, List<ChargeLine>> rated(Namesakes namesakes) {
        List<Evidence> evidence = StoredEvidence.of(sql, period);
        Map<BilledProject, List<ChargeLine>> rated =
                new TreeMap<>(Comparator.comparing(BilledProject::name).thenComparing(BilledProject::uid));
        rate(evidence).stream()
                .collect(Collectors.groupingBy(ChargeLine::project))
                .forEach((name, lines) -> {
                    List<BilledProject> payers = namesakes.during(name);
                    if (payers.size() > 1) {
                        payers.forEach(payer -> rated.put(payer, rate(namesakes.evidenceOf(payer, evidence))));
                    } else {
                        rated.put(payers.isEmpty() ? unknown(name) : payers.getFirst(), lines);
                    }
                });
        return rated;
    }

    private List<ChargeLine> rate(List<Evidence> evidence) {
        return Rating.rate(period.from(), period.to(), period.feeBasisPoints(), period.rounding(), evidence);
    }

    /** Stands in for a project that was created and deleted while billing was down. */
    private BilledProject unknown(String name) {
        Projects projects = new Projects(sql);
        projects.register(List.of(new Projects.Identity("unknown/" + name, name, "", 0)), Instant.EPOCH);
        return projects.find("unknown/" + name, Instant.EPOCH).orElseThrow();
    }

    private Map<String, List<ChargeLine>> reversals() {
        return sql
                .list(
                        "select name, workload, node, node_key, meter, price_nanos, -quantity, -amount, -fee, uid from charge join project on uid = charge.project where period = ?",
                        row -> Map.entry(
                                row.getString(10),
                                new ChargeLine(
                                        row.getString(1),
                                        row.getString(2),
                                        row.getString(3),
                                        row.getString(4),
                                        Meter.valueOf(row.getString(5)),
                                        row.getLong(6),
                                        row.getLong(7),
                                        row.getLong(8),
                                        row.getLong(9))),
                        period.from())
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private static List<ChargeLine> difference(List<ChargeLine> rated, List<ChargeLine> reversals) {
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
