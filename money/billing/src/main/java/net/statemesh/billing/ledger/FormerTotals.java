// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.postgres.Sql;

/**
 * The parts of the wallets' totals that belong to the first-version pot from which the zone has migrated, in one transaction. A wallet's
 * accounts hold its money in both pots together. There are no parts before a migration.
 */
public record FormerTotals(Sql sql) {
    /** These are lifetime totals in micro-dollars. */
    public record Part(long deposited, long spent, long earned, long withdrawn) {
        public static final Part NONE = new Part(0, 0, 0, 0);

        public long balance() {
            return deposited - spent - withdrawn;
        }
    }

    /** Returns whether the zone has migrated. */
    public boolean apply() {
        return sql.number("select count(*) from ledger where former_escrow <> ''") > 0;
    }

    public Map<String, Part> all() {
        return select("");
    }

    public Part of(String wallet) {
        return select("where wallet = ?", wallet).getOrDefault(wallet, Part.NONE);
    }

    /** Returns what a wallet can still request from the former pot. */
    public long withdrawable(String wallet, Book book) {
        long requested = sql.number("select sum(amount) from withdrawal where wallet = ?", wallet);
        return Math.max(0, Math.min(of(wallet).balance(), book.balance(Account.Kind.AVAILABLE.of(wallet))) - requested);
    }

    public void add(String wallet, Part change) {
        sql.update("""
                insert into former_total values (?, ?, ?, ?, ?) on conflict (wallet) do update
                set deposited = former_total.deposited + excluded.deposited, spent = former_total.spent + excluded.spent,
                    earned = former_total.earned + excluded.earned, withdrawn = former_total.withdrawn + excluded.withdrawn
                """, wallet, change.deposited(), change.spent(), change.earned(), change.withdrawn());
    }

    /**
     * Assigns a wallet's spending to the former pot. Payments are stored under the current pot, so two more rows move the amount, and each
     * pot's payments still add up to its root.
     */
    public void spend(String wallet, long micros, long booked) {
        add(wallet, new Part(0, micros, 0, 0));
        sql.update("""
                insert into payment
                select pot, ?, '', closed_until, ?, false, sign * ?
                from ledger, lateral (values (escrow, -1), (former_escrow, 1)) moved (pot, sign)
                """, wallet, booked, micros);
    }

    private Map<String, Part> select(String condition, Object... parameters) {
        return sql
                .list(
                        "select wallet, deposited, spent, earned, withdrawn from former_total " + condition,
                        row -> Map.entry(
                                row.getString(1),
                                new Part(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5))),
                        parameters)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
