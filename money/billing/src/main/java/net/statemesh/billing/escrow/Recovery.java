// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FormerTotals.Part;
import net.statemesh.billing.ledger.HeldEarnings;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.postgres.Sql;

/** Moves a restored ledger forward to the last roots on the chain. The periods up to those roots are never rated again. */
record Recovery(Ledger ledger, LeavesFolder copies) {
    /**
     * Ignores a root whose period or pot is closed. All deposits before the roots must be in the ledger.
     *
     * @param former the last root of the pot from which the zone has migrated
     */
    void catchUpWith(Optional<PostedRoot> current, Optional<PostedRoot> former) {
        ledger.write(sql -> {
            long known = knownUntil(sql);
            boolean isClosed = Ledger.Position.in(sql).escrowClosed();
            Optional<PostedRoot> newer = new PotWallets(sql).apply()
                    ? current.filter(root ->
                            root.periodEnd() > known || (root.periodEnd() == known && hasLaterRefunds(sql, root)))
                    : current.filter(root -> root.periodEnd() > known && !isClosed);
            Optional<PostedRoot> newerFormer = former.filter(root -> root.periodEnd() > known && !isClosed);
            List<PostedRoot> roots =
                    Stream.concat(newer.stream(), newerFormer.stream()).toList();
            if (roots.isEmpty()) {
                return;
            }
            Postings postings = new Postings(sql);
            Book book = postings.all();
            newerFormer.ifPresent(root -> adoptFormer(sql, book, leavesOf(root), root.periodEnd()));
            newer.ifPresent(root -> adopt(sql, book, leavesOf(root), root.periodEnd()));
            long periodEnd =
                    roots.stream().mapToLong(PostedRoot::periodEnd).max().orElseThrow();
            postings.post(
                    "recovery/" + periodEnd,
                    "the totals of the root " + roots.getFirst().root(),
                    book);
            // A first-version root does not say which requests it has granted.
            sql.update("delete from withdrawal");
            sql.update("update period set stale = false where stale");
            sql.update(
                    "update ledger set closed_until = greatest(closed_until, ?), final_until = ?",
                    periodEnd,
                    periodEnd);
        });
    }

    /** Returns whether the ledger has neither closed a root's period nor got its leaves. */
    boolean isForeign(PostedRoot root) {
        return root.periodEnd() > ledger.read(Recovery::knownUntil)
                && copies.read(root.root().toString()).isEmpty();
    }

    /** A root can include refunds that were made after its period had closed, and so after a backup of that period. */
    private boolean hasLaterRefunds(Sql sql, PostedRoot root) {
        long known = new PotWallets(sql)
                .refunded().values().stream().mapToLong(Long::longValue).sum();
        return copies.read(root.root().toString())
                .map(Leaves::parse)
                .filter(leaves -> leaves.sum(Leaves.Kind.REFUNDED) > known)
                .isPresent();
    }

    private static long knownUntil(Sql sql) {
        return sql.number("select greatest(final_until, (select max(ends) from period)) from ledger");
    }

    private Leaves leavesOf(PostedRoot root) {
        String name = root.root().toString();
        return copies.read(name)
                .map(Leaves::parse)
                .filter(leaves -> leaves.root().equals(root.root()))
                .orElseThrow(
                        () -> new StateMeshException(
                                BillingErrors.LEDGER_DIVERGED,
                                "The ledger is behind the chain, and needs the leaves of the last root in "
                                        + copies.fileOf(name) + ".",
                                "put a copy of the published leaves there",
                                "if the zone has not posted that root, its settler's key is stolen: statemesh settlement open --revoke-roots"));
    }

    private static void adopt(Sql sql, Book book, Leaves leaves, long periodEnd) {
        PotWallets wallets = new PotWallets(sql);
        Map<String, Long> charges = wallets.charges(book);
        Map<String, Long> refunded = wallets.refunded();
        Map<String, Part> former = new FormerTotals(sql).all();
        Map<String, Long> held = new HashMap<>();
        // A wallet whose earnings were all refunded has no leaf.
        for (Address address : Stream.concat(
                        walletsOf(leaves).stream(), charges.keySet().stream().map(Address::ofHex))
                .distinct()
                .toList()) {
            String wallet = address.toString();
            long missed = leaves.total(address, Leaves.Kind.SPENT) - charges.getOrDefault(wallet, 0L);
            long refund = leaves.total(address, Leaves.Kind.REFUNDED) - refunded.getOrDefault(wallet, 0L);
            long earned = leaves.credited(address)
                    + former.getOrDefault(wallet, Part.NONE).earned()
                    - book.balance(Kind.EARNED.of(wallet));
            // The ledger learns of a second-version pot's withdrawals from events.
            long withdrawn = leaves.pot().version() == 2
                    ? 0
                    : leaves.total(address, Leaves.Kind.WITHDRAWN) - book.balance(Kind.WITHDRAWN.of(wallet));
            change(book, wallet, new Part(0, missed - refund, earned, withdrawn));
            recordPayment(sql, "escrow", wallet, periodEnd, missed);
            if (refund != 0) {
                wallets.addRefund(wallet, refund);
            }
            held.put(wallet, leaves.credited(address) - leaves.total(address, Leaves.Kind.EARNED));
        }
        sql.update("delete from held_earning");
        new HeldEarnings(sql).advance(held, periodEnd);
    }

    private static void adoptFormer(Sql sql, Book book, Leaves leaves, long periodEnd) {
        FormerTotals totals = new FormerTotals(sql);
        for (Address address : walletsOf(leaves)) {
            String wallet = address.toString();
            Part known = totals.of(wallet);
            Part missed = new Part(
                    0,
                    leaves.total(address, Leaves.Kind.SPENT) - known.spent(),
                    leaves.total(address, Leaves.Kind.EARNED) - known.earned(),
                    leaves.total(address, Leaves.Kind.WITHDRAWN) - known.withdrawn());
            change(book, wallet, missed);
            totals.add(wallet, missed);
            recordPayment(sql, "former_escrow", wallet, periodEnd, missed.spent());
        }
    }

    private static void change(Book book, String wallet, Part missed) {
        book.move(Account.CLEARING, Kind.EARNED.of(wallet), missed.earned());
        book.takeOrOwe(wallet, Account.CLEARING, missed.spent());
        book.takeOrOwe(wallet, Kind.WITHDRAWN.of(wallet), missed.withdrawn());
    }

    private static void recordPayment(Sql sql, String escrowColumn, String wallet, long periodEnd, long micros) {
        sql.update(
                "insert into payment select " + escrowColumn + ", ?, '', closed_until, ?, false, ? from ledger",
                wallet,
                periodEnd,
                micros);
    }

    private static List<Address> walletsOf(Leaves leaves) {
        return leaves.all().stream().map(Leaves.Leaf::wallet).distinct().toList();
    }
}
