// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FormerTotals.Part;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Shares;
import net.statemesh.postgres.Sql;

/**
 * Keeps the close of one period within what a second-version pot can charge, and divides the result between that pot and the former one. A
 * wallet spends its former balance first. Create it before the period is charged.
 */
final class PotShares {
    private final Sql sql;
    private final Book book;
    private final Map<String, Part> former;
    private final Map<String, Long> spentBefore;
    private final Map<String, Long> earnedBefore;
    private final Allowances allowances;

    /** @param chargeable the total up to which the contract lets the zone charge each wallet */
    PotShares(Sql sql, Book book, Map<String, Long> chargeable) {
        this.sql = sql;
        this.book = book;
        former = new FormerTotals(sql).all();
        spentBefore = book.spent();
        earnedBefore = earned();
        Map<String, Long> charges = new PotWallets(sql).charges(book);
        allowances = new Allowances(wallet -> {
            long left = Math.max(0, chargeable.getOrDefault(wallet, 0L) - charges.getOrDefault(wallet, 0L));
            return left + Math.min(formerBalance(wallet), Long.MAX_VALUE - left);
        });
    }

    Allowances allowances() {
        return allowances;
    }

    void finish(long end, int periodSeconds, NodeHoldbacks holdbacks) {
        FormerTotals totals = new FormerTotals(sql);
        long unassigned = 0;
        for (Map.Entry<String, Long> each : book.spent().entrySet()) {
            long micros = Math.min(
                    each.getValue() - spentBefore.getOrDefault(each.getKey(), 0L), formerBalance(each.getKey()));
            if (micros > 0) {
                totals.spend(each.getKey(), micros, end);
                unassigned += micros;
            }
        }
        Map<String, Long> earnings = earned();
        earnings.replaceAll((wallet, total) -> total - earnedBefore.getOrDefault(wallet, 0L));
        long whole = earnings.values().stream().mapToLong(Long::longValue).sum();
        // Every operator gets the same share from the former pot, which has the weaker guarantees.
        for (Map.Entry<String, Long> each : earnings.entrySet()) {
            long share = Shares.of(unassigned, each.getValue(), whole);
            unassigned -= share;
            whole -= each.getValue();
            if (share > 0) {
                totals.add(each.getKey(), new Part(0, 0, share, 0));
                each.setValue(each.getValue() - share);
            }
        }
        holdbacks.finish(book, earnings);
        PotWallets wallets = new PotWallets(sql);
        Map<String, PotWallets.Limit> limits = wallets.limits();
        Set<String> over = allowances.overLimit(
                wallet -> limits.getOrDefault(wallet, PotWallets.Limit.NONE).hourlyMicros()
                        * periodSeconds
                        / Duration.ofHours(1).toSeconds());
        wallets.recordClose(
                limits.keySet().stream().collect(Collectors.toMap(wallet -> wallet, allowances::left)), over);
        wallets.recordRefusals(allowances.refusedProjects(), end);
    }

    private long formerBalance(String wallet) {
        return former.getOrDefault(wallet, Part.NONE).balance();
    }

    private Map<String, Long> earned() {
        Map<String, Long> earned = new TreeMap<>();
        book.accounts(Kind.EARNED, "").forEach(account -> earned.put(account.wallet(), book.balance(account)));
        return earned;
    }
}
