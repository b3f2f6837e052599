// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.List;
import java.util.Locale;
import net.statemesh.postgres.Sql;

/** Records what operators were not paid and what projects were credited, in one transaction. */
public record Deductions(Sql sql) {
    /** The names are stored. */
    public enum Reason {
        /** The node has failed its challenges. */
        CHALLENGES,
        /** The node has failed while it ran the project's pods. */
        DOWNTIME
    }

    /** An amount with the UID of the project that got it, if any. */
    public record Deduction(String operator, String node, String project, Reason reason, long micros) {}

    /** A line of a project's statement. */
    public record Credit(String node, String reason, long micros) {}

    public void add(long period, List<Deduction> rows) {
        sql.update(
                """
                insert into deduction select ?, wallet, node, project, reason, sum(amount)
                from unnest(?, ?, ?, ?, ?) given (wallet, node, project, reason, amount)
                where amount > 0 group by wallet, node, project, reason
                """,
                period,
                Sql.texts(rows, Deduction::operator),
                Sql.texts(rows, Deduction::node),
                Sql.texts(rows, Deduction::project),
                Sql.texts(rows, Deduction::reason),
                Sql.numbers(rows, Deduction::micros));
    }

    public long ofOperator(String wallet, Reason reason) {
        return sql.number("select sum(amount) from deduction where wallet = ? and reason = ?", wallet, reason.name());
    }

    /** Returns the credits of the periods that start in a range. */
    public List<Credit> ofProject(String uid, long from, long to) {
        return sql.list(
                "select node, reason, sum(amount) from deduction where project = ? and period >= ? and period < ? group by 1, 2 order by 1, 2",
                row -> new Credit(row.getString(1), row.getString(2).toLowerCase(Locale.ROOT), row.getLong(3)),
                uid,
                from,
                to);
    }
}
