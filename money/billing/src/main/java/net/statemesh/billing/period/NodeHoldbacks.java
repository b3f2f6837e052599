// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.statemesh.api.price.Holdback;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Deductions;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.HeldEarnings;
import net.statemesh.billing.ledger.HeldPayment;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodFindings.Tenancy;
import net.statemesh.postgres.Sql;

/** Holds back the earnings of nodes and credits their customers, in the transaction that closes a period. */
final class NodeHoldbacks {
    /** A failure matters for as long as a node can still claim usage from before it. */
    private static final Duration FAILURE_KEPT = Duration.ofDays(2);

    private final Sql sql;
    private final ZoneWallet zone;
    private final HoldbackTerms terms;
    private final BillingPeriod closing;
    private final Function<Set<String>, UnaryOperator<String>> payees;
    private final PeriodFindings findings;
    private final Set<String> nodesWithUsage = new HashSet<>();

    /** The amounts are the values, and are zero in the keys. */
    private final Map<HeldPayment, Long> added = new LinkedHashMap<>();

    /** @param payees looks up the wallets of some node keys */
    NodeHoldbacks(
            Sql sql,
            ZoneWallet zone,
            HoldbackTerms terms,
            BillingPeriod closing,
            Function<Set<String>, UnaryOperator<String>> payees) {
        this.sql = sql;
        this.zone = zone;
        this.terms = terms;
        this.closing = closing;
        this.payees = payees;
        findings = new PeriodFindings(closing, StoredEvidence.findingsOf(sql, closing));
    }

    /** Notes the share to hold of a period's charges or adjustments, and the accounts that have paid it. */
    void add(BillingPeriod period, Allocation.Result result, UnaryOperator<String> payeeOfNodeKey) {
        boolean isClosing = period.from() == closing.from();
        PeriodFindings then = isClosing ? findings : new PeriodFindings(period, StoredEvidence.findingsOf(sql, period));
        Map<String, Map<Account, Long>> sources = new HashMap<>();
        result.payments()
                .forEach(each -> sources.computeIfAbsent(each.projectUid(), _ -> new LinkedHashMap<>())
                        .merge(each.source(), each.micros(), Long::sum));
        for (Allocation.Charge charge : result.charges()) {
            String key = charge.line().nodeKey();
            if (isClosing) {
                nodesWithUsage.add(key);
            }
            long left = key.isEmpty() ? 0 : terms.heldMicros(then.tierOf(key), charge.earnedMicros());
            for (Map.Entry<Account, Long> source :
                    sources.getOrDefault(charge.projectUid(), Map.of()).entrySet()) {
                long micros = Math.min(left, source.getValue());
                if (micros > 0) {
                    left -= micros;
                    source.setValue(source.getValue() - micros);
                    added.merge(payment(period, charge, payeeOfNodeKey.apply(key), source.getKey()), micros, Long::sum);
                }
            }
        }
    }

    private HeldPayment payment(BillingPeriod period, Allocation.Charge charge, String operator, Account source) {
        return new HeldPayment(
                operator,
                charge.line().nodeKey(),
                charge.line().node(),
                charge.projectUid(),
                source.wallet(),
                source.kind() == Account.Kind.CREDIT,
                period.from(),
                closing.to(),
                closing.to() + terms.seconds(),
                0);
    }

    /**
     * Holds the new earnings, pays the credits, and then releases what is due.
     *
     * @param earnings what each wallet has just earned in the current pot; a former pot can hold nothing back
     */
    void finish(Book book, Map<String, Long> earnings) {
        Map<String, Long> rest = new HashMap<>(earnings);
        Map<String, Holdback> nodes = advanceNodes();
        Map<Tenancy, Long> downtime = findings.downtimeMicros(this::uidOf);
        Set<String> liable = new HashSet<>(nodes.keySet());
        downtime.keySet().forEach(tenancy -> liable.add(tenancy.nodeKey()));
        HeldEarnings store = new HeldEarnings(sql);
        List<HeldPayment> held = new ArrayList<>(store.take(liable));
        added.forEach((payment, wanted) -> {
            long micros = Math.clamp(rest.getOrDefault(payment.operator(), 0L), 0, wanted);
            rest.merge(payment.operator(), -micros, Long::sum);
            held.add(payment.withMicros(micros));
        });

        Map<String, Long> refundable = book.spent();
        new FormerTotals(sql).all().forEach((wallet, former) -> refundable.merge(wallet, -former.spent(), Long::sum));
        Returns returns = new Returns(book, zone, refundable, downtime);
        held.replaceAll(each -> returns.apply(each, nodes.getOrDefault(each.nodeKey(), Holdback.NEW), closing.to()));
        store.hold(held.stream().filter(each -> each.micros() > 0).toList());
        store.advance(rest, closing.to());
        returns.refunds().forEach(new PotWallets(sql)::addRefund);
        new Deductions(sql).add(closing.from(), returns.deductions());
        Set<String> unserved = findings.unservedNodeKeys();
        if (!unserved.isEmpty()) {
            new Deductions(sql).add(closing.from(), findings.unearned(payees.apply(unserved)));
        }
    }

    /** Stores and returns the state of each node that can forfeit earnings. */
    private Map<String, Holdback> advanceNodes() {
        Map<String, Holdback> nodes = new HashMap<>(sql
                .list(
                        "delete from node_holdback returning node_key, doubted, failed_until",
                        row -> Map.entry(row.getString(1), new Holdback(row.getBoolean(2), false, row.getLong(3))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        findings.nodeKeys().forEach(key -> nodes.putIfAbsent(key, Holdback.NEW));
        nodes.replaceAll((key, before) -> findings.after(key, before, nodesWithUsage.contains(key)));
        nodes.values()
                .removeIf(node -> !node.doubted() && node.failedUntil() < closing.from() - FAILURE_KEPT.toSeconds());
        sql.update(
                "insert into node_holdback select * from unnest(?, ?::boolean[], ?)",
                Sql.texts(nodes.entrySet(), Map.Entry::getKey),
                Sql.texts(nodes.entrySet(), each -> each.getValue().doubted()),
                Sql.numbers(nodes.entrySet(), each -> each.getValue().failedUntil()));
        return nodes;
    }

    private String uidOf(String name) {
        List<BilledProject> projects =
                new Namesakes(sql, closing, new Projects(sql).named(name, Instant.EPOCH)).during(name);
        return projects.isEmpty() ? "" : projects.getLast().uid();
    }
}
