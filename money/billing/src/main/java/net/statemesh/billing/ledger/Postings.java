// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.postgres.Sql;

/**
 * Reads balances and writes postings in the caller's transaction. Posting needs {@link Ledger#write} or
 * {@link Ledger#change}.
 */
public record Postings(Sql sql) {
    public Book all() {
        return read("");
    }

    public Book ofWallets(List<String> wallets) {
        return read("and wallet = any(?)", Sql.texts(wallets, wallet -> wallet));
    }

    public Optional<String> reasonOf(String id) {
        return sql.first("select reason from posting where id = ?", row -> row.getString(1), id);
    }

    /** Stores the book's new transfers. A repeated ID or an overdraft fails the transaction. */
    public void post(String id, String reason, Book book) {
        if (book.balance(Account.CLEARING) != 0) {
            throw new IllegalStateException(
                    "the posting " + id + " leaves " + book.balance(Account.CLEARING) + " in the clearing account");
        }
        List<Book.Transfer> transfers = book.takeTransfers();
        sql.update("insert into posting (id, reason) values (?, ?)", id, reason);
        sql.update(
                "insert into transfer select ?, * from unnest(?, ?, ?)",
                id,
                Sql.texts(transfers, each -> each.debit().code()),
                Sql.texts(transfers, each -> each.credit().code()),
                Sql.numbers(transfers, Book.Transfer::micros));
    }

    private Book read(String condition, Object... parameters) {
        Book book = new Book();
        sql.list(
                        "select code, balance from account where balance <> 0 " + condition + " order by code",
                        row -> Map.entry(Account.parse(row.getString(1)), row.getLong(2)),
                        parameters)
                .forEach(entry -> book.add(entry.getKey(), entry.getValue()));
        return book;
    }
}
