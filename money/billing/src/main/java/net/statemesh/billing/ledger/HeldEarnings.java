// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.postgres.Sql;

/** The recent earnings that a zone with a second-version pot holds back, and can still return to customers. It works in one transaction. */
public record HeldEarnings(Sql sql) {
    public static final Duration MAX_HOLD_BACK = Duration.ofDays(1);

    public Duration holdBack() {
        return Duration.ofSeconds(sql.number("select hold_back_seconds from ledger"));
    }

    /** A longer time applies only to earnings that have not been released. */
    public void setHoldBack(Duration time) {
        if (!new PotWallets(sql).apply()) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The zone's pot is of the first version, which cannot hold earnings back.",
                    "statemesh settlement migrate");
        }
        sql.update("update ledger set hold_back_seconds = ?", time.toSeconds());
    }

    public Map<String, Long> byWallet() {
        return sql
                .list(
                        "select wallet, sum(amount) from held_earning group by wallet",
                        row -> Map.entry(row.getString(1), row.getLong(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Holds back the earnings of a period that ends at an epoch second, and releases those that are old enough. */
    public void advance(Map<String, Long> earnings, long periodEnd) {
        List<Map.Entry<String, Long>> rows =
                earnings.entrySet().stream().filter(each -> each.getValue() > 0).toList();
        sql.update(
                "insert into held_earning select wallet, ?, amount from unnest(?, ?) given (wallet, amount)",
                periodEnd,
                Sql.texts(rows, Map.Entry::getKey),
                Sql.numbers(rows, Map.Entry::getValue));
        sql.update(
                "delete from held_earning using ledger where booked <= ? - hold_back_seconds and due <= ?",
                periodEnd,
                periodEnd);
    }

    /** Holds payments until {@link #advance} finds them due. */
    public void hold(List<HeldPayment> rows) {
        sql.update(
                """
                insert into held_earning (wallet, node_key, node, project, payer, from_credit, period, booked, due, amount)
                select * from unnest(?, ?, ?, ?, ?, ?::boolean[], ?, ?, ?, ?)
                """,
                Sql.texts(rows, HeldPayment::operator),
                Sql.texts(rows, HeldPayment::nodeKey),
                Sql.texts(rows, HeldPayment::node),
                Sql.texts(rows, HeldPayment::project),
                Sql.texts(rows, HeldPayment::payer),
                Sql.texts(rows, HeldPayment::fromCredit),
                Sql.numbers(rows, HeldPayment::period),
                Sql.numbers(rows, HeldPayment::booked),
                Sql.numbers(rows, HeldPayment::due),
                Sql.numbers(rows, HeldPayment::micros));
    }

    /** Removes the held payments of some nodes, and returns them with the oldest first. */
    public List<HeldPayment> take(Set<String> nodeKeys) {
        return sql.list(
                "with taken as (delete from held_earning where node_key = any(?) returning *) select * from taken order by due, period, payer, from_credit",
                row -> new HeldPayment(
                        row.getString("wallet"),
                        row.getString("node_key"),
                        row.getString("node"),
                        row.getString("project"),
                        row.getString("payer"),
                        row.getBoolean("from_credit"),
                        row.getLong("period"),
                        row.getLong("booked"),
                        row.getLong("due"),
                        row.getLong("amount")),
                Sql.texts(nodeKeys, key -> key));
    }

    /** Returns an operator's held earnings to a customer. It returns false if this ID already names the same refund. */
    public boolean refund(String id, String operator, String customer, long micros, String reason) {
        Postings postings = new Postings(sql);
        String description = Amounts.format(micros) + " from " + operator + " to " + customer + ": " + reason;
        Optional<String> earlier = postings.reasonOf("refund/" + id);
        if (earlier.isPresent()) {
            if (!earlier.get().equals(description)) {
                throw BillingErrors.invalid("id", id, "a new ID; this one names the refund of " + earlier.get());
            }
            return false;
        }
        Book book = postings.ofWallets(List.of(operator, customer));
        long paid = book.spent().getOrDefault(customer, 0L)
                - new FormerTotals(sql).of(customer).spent();
        long held = byWallet().getOrDefault(operator, 0L);
        if (micros > Math.min(paid, held)) {
            throw BillingErrors.invalid(
                    "amount",
                    Amounts.format(micros),
                    "up to the " + Amounts.format(held) + " that is held back from " + operator + ", and up to the "
                            + Amounts.format(paid) + " that " + customer + " has paid");
        }
        sql.update("""
                update held_earning set amount = least(amount, greatest(0, older.total - ?))
                from (select ctid as id, sum(amount) over (order by booked, ctid) as total from held_earning where wallet = ?) older
                where wallet = ? and held_earning.ctid = older.id
                """, micros, operator, operator);
        book.move(Kind.EARNED.of(operator), Kind.AVAILABLE.of(customer), micros);
        book.repayDebt(customer);
        new PotWallets(sql).addRefund(customer, micros);
        postings.post("refund/" + id, description, book);
        return true;
    }
}
