// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.statemesh.api.price.PriceList;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerLinks;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.postgres.Sql;

/**
 * Closes a period in one transaction: its charges, the adjustments of earlier periods, the holdback, the next holds, and the
 * withdrawals. Only a recovery, a refund or the end of an escrow also changes the totals that are settled on the chain, so each
 * root corresponds to the end of one period.
 *
 * @param operators returns the wallets of those node keys that have a registered operator
 */
public record PeriodClose(Ledger ledger, ZoneWallet zone, Function<Set<String>, Map<String, String>> operators) {
    private static final Duration ADJUSTABLE = Duration.ofHours(24);

    /**
     * Returns false if the next period ends after {@code completeUntil}, the time up to which the evidence has been
     * collected.
     */
    public boolean closeNext(long completeUntil, PriceList terms) {
        return closeNext(completeUntil, terms, Map.of());
    }

    /**
     * Does the same for a pot of either version.
     *
     * @param chargeable the total up to which a second-version pot lets the zone charge each wallet
     */
    public boolean closeNext(long completeUntil, PriceList terms, Map<String, Long> chargeable) {
        return ledger.change(sql -> {
            Ledger.Position position = Ledger.Position.in(sql);
            long end = endOfNext(sql, position.closedUntil(), completeUntil, terms.periodSeconds());
            if (end > completeUntil) {
                return false;
            }
            sql.update(
                    "insert into period values (?, ?, ?, 0, true)",
                    position.closedUntil(),
                    end,
                    terms.feeBasisPoints());
            Postings postings = new Postings(sql);
            Book book = postings.all();
            Optional<PotShares> shares =
                    new PotWallets(sql).apply() ? Optional.of(new PotShares(sql, book, chargeable)) : Optional.empty();
            Allowances allowances = shares.map(PotShares::allowances).orElseGet(Allowances::unlimited);
            NodeHoldbacks holdbacks = new NodeHoldbacks(
                    sql,
                    zone,
                    terms.holdback(),
                    new BillingPeriod(position.closedUntil(), end, terms.feeBasisPoints(), position.arrivals()),
                    keys -> payees(sql, keys));
            for (BillingPeriod period : sql.list(
                    "with due as (update period set stale = false, arrivals = ? where stale returning *) select * from due order by starts",
                    BillingPeriod::read,
                    position.arrivals())) {
                charge(sql, book, period, end, allowances, holdbacks);
            }
            shares.ifPresent(each -> each.finish(end, terms.periodSeconds(), holdbacks));
            Holds holds = new Holds(book, zone);
            Map<String, List<FormerLinks.Link>> uncharged = new FormerLinks(sql).after(end);
            new Projects(sql)
                    .all(Instant.ofEpochSecond(end))
                    .forEach(project -> holds.renew(
                            project, end, terms.periodSeconds(), uncharged.getOrDefault(project.uid(), List.of())));
            grantWithdrawals(sql, book, end);
            postings.post("period/" + position.closedUntil(), "the period until " + Instant.ofEpochSecond(end), book);
            sql.update(
                    "update ledger set closed_until = ?, final_until = greatest(final_until, ?)",
                    end,
                    end - ADJUSTABLE.toSeconds());
            sql.update("delete from evidence where ends < ?", end - StoredEvidence.RETENTION.toSeconds());
            new FormerLinks(sql).forgetBefore(end - StoredEvidence.RETENTION.toSeconds());
            return true;
        });
    }

    /** Grants the requests to a first-version pot, as far as the balance in that pot is available. */
    private static void grantWithdrawals(Sql sql, Book book, long end) {
        FormerTotals former = new FormerTotals(sql);
        boolean hasMigrated = former.apply();
        for (Map.Entry<String, Long> request : sql.list(
                "delete from withdrawal where requested <= ? returning wallet, amount",
                row -> Map.entry(row.getString(1), row.getLong(2)),
                end)) {
            String wallet = request.getKey();
            long micros =
                    hasMigrated ? Math.min(request.getValue(), former.of(wallet).balance()) : request.getValue();
            long granted = book.moveUpTo(Kind.AVAILABLE.of(wallet), Kind.WITHDRAWN.of(wallet), micros);
            if (hasMigrated) {
                former.add(wallet, new FormerTotals.Part(0, 0, 0, granted));
            }
        }
    }

    /** The time in which the zone was stopped has no evidence, and becomes one long period. */
    private static long endOfNext(Sql sql, long start, long completeUntil, int periodSeconds) {
        long regular = (start / periodSeconds + 1) * periodSeconds;
        if (regular > completeUntil) {
            return regular;
        }
        long idleUntil = sql.number("select least(min(starts), ?) from evidence where ends > ?", completeUntil, start);
        return Math.max(regular, idleUntil / periodSeconds * periodSeconds);
    }

    private void charge(
            Sql sql, Book book, BillingPeriod period, long booked, Allowances allowances, NodeHoldbacks holdbacks) {
        Charges charges = new Charges(sql, period);
        Map<BilledProject, List<ChargeLine>> outstanding = charges.outstanding();
        if (outstanding.isEmpty()) {
            return;
        }
        UnaryOperator<String> payees = payees(
                sql,
                outstanding.values().stream()
                        .flatMap(List::stream)
                        .map(ChargeLine::nodeKey)
                        .filter(key -> !key.isEmpty())
                        .collect(Collectors.toSet()));
        Allocation allocation = new Allocation(book, zone, payees, allowances);
        Map<String, Long> limits = new Projects(sql).limitsInForce();
        Map<String, Long> unpaid = charges.unpaid();
        Map<String, FormerPayers> former = new PayerChanges(sql, zone, period).of(outstanding.keySet());
        outstanding.forEach((project, lines) -> allocation.charge(
                project,
                limits.getOrDefault(project.uid(), Long.MAX_VALUE),
                unpaid.getOrDefault(project.uid(), 0L),
                lines,
                former.getOrDefault(project.uid(), FormerPayers.NONE)));
        Allocation.Result result = allocation.finish();
        charges.store(result, booked);
        holdbacks.add(period, result, payees);
    }

    /** A node without a tower pays its last known operator, or else its own key. */
    private UnaryOperator<String> payees(Sql sql, Set<String> nodeKeys) {
        Set<Map.Entry<String, String>> current = operators.apply(nodeKeys).entrySet();
        sql.update(
                "insert into payee select * from unnest(?, ?) on conflict (node_key) do update set wallet = excluded.wallet",
                Sql.texts(current, Map.Entry::getKey),
                Sql.texts(current, Map.Entry::getValue));
        Map<String, String> known = sql
                .list("select node_key, wallet from payee", row -> Map.entry(row.getString(1), row.getString(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return key -> known.getOrDefault(key, key.isEmpty() ? zone.address() : key);
    }
}
