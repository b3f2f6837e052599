// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.util.Map;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.postgres.Sql;

/** Moves a restored ledger forward to the last root on the chain. The periods up to that root are never rated again. */
record Recovery(Ledger ledger, LeavesFolder copies) {
    /**
     * Does nothing if the root's period or the escrow is closed. All deposits before the root must be in the ledger.
     */
    void catchUpWith(PostedRoot root) {
        ledger.write(sql -> {
            if (sql.number("select greatest(final_until, (select max(ends) from period)) from ledger")
                            < root.periodEnd()
                    && !Ledger.Position.in(sql).escrowClosed()) {
                adopt(sql, leavesOf(root), root.periodEnd());
            }
        });
    }

    private Leaves leavesOf(PostedRoot root) {
        String name = root.root().toString();
        return copies.read(name)
                .map(Leaves::parse)
                .filter(leaves -> leaves.root().equals(root.root()))
                .orElseThrow(() -> new StateMeshException(
                        BillingErrors.LEDGER_DIVERGED,
                        "The ledger is behind the chain, and needs the leaves of the last root in "
                                + copies.fileOf(name) + ".",
                        "put a copy of the published leaves there"));
    }

    private static void adopt(Sql sql, Leaves leaves, long periodEnd) {
        Postings postings = new Postings(sql);
        Book book = postings.all();
        Map<String, Long> spent = book.spent();
        for (Leaves.Leaf leaf : leaves.all()) {
            String wallet = leaf.wallet().toString();
            Account available = Kind.AVAILABLE.of(wallet);
            switch (leaf.kind()) {
                case EARNED -> raise(book, Account.CLEARING, Kind.EARNED.of(wallet), leaf.totalMicros());
                case WITHDRAWN -> raise(book, available, Kind.WITHDRAWN.of(wallet), leaf.totalMicros());
                case SPENT -> {
                    long missed = leaf.totalMicros() - spent.getOrDefault(wallet, 0L);
                    book.move(available, Account.CLEARING, missed);
                    sql.update(
                            "insert into payment select escrow, ?, '', closed_until, ?, false, ? from ledger",
                            wallet,
                            periodEnd,
                            missed);
                }
            }
        }
        coverOverdrafts(book, Kind.HELD);
        coverOverdrafts(book, Kind.CREDIT);
        postings.post("recovery/" + periodEnd, "the totals of the root " + leaves.root(), book);
        // The root does not say which requests it has granted.
        sql.update("delete from withdrawal");
        sql.update("update period set stale = false where stale");
        sql.update("update ledger set closed_until = greatest(closed_until, ?), final_until = ?", periodEnd, periodEnd);
    }

    private static void raise(Book book, Account source, Account total, long micros) {
        book.move(source, total, micros - book.balance(total));
    }

    private static void coverOverdrafts(Book book, Kind reserve) {
        book.accounts().stream().filter(account -> account.kind() == reserve).forEach(account -> {
            Account available = Kind.AVAILABLE.of(account.wallet());
            book.moveUpTo(account, available, -book.balance(available));
        });
    }
}
