// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.time.Duration;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.Sql;

/**
 * The right of one billing process to write the ledger and to send transactions. It is a row in the ledger's database,
 * so it can be acquired and confirmed only on a primary whose commits succeed. Safety depends on the term, not on time.
 */
public final class LedgerLease {
    /** A holder that is lost in the middle of a transaction must not keep the row locked. */
    private static final String BOUNDED = "set local idle_in_transaction_session_timeout = '10s'";

    private final Database database;
    private final long term;

    private LedgerLease(Database database, long term) {
        this.database = database;
        this.term = term;
    }

    /** Lets processes compete for an opened ledger. The table is not a migration, because the winner runs those. */
    public static void offer(Database database) {
        database.write(sql -> sql.update("""
                create table if not exists lease as select 0::bigint as term, ''::text as holder, 'epoch'::timestamptz as renewed
                """));
    }

    public static boolean isOffered(Database database) {
        return database.read(sql -> sql.number("select count(to_regclass('lease'))")) == 1;
    }

    /** Deposes the present holder if it has the same name, or has not renewed for {@code expiry}. Zero always deposes it. */
    public static Optional<LedgerLease> acquire(Database database, String holder, Duration expiry) {
        Optional<LedgerLease> acquired = database.transaction(sql -> {
            sql.update(BOUNDED);
            return sql.first("""
                    update lease set term = term + 1, holder = ?, renewed = now()
                    where holder = ? or abs(extract(epoch from now() - renewed)) >= ? returning term
                    """, row -> new LedgerLease(database, row.getLong(1)), holder, holder, expiry.toSeconds());
        });
        // The open transaction of a lost machine would block all writers.
        acquired.ifPresent(_ -> database.write(sql -> sql.update("""
                select pg_terminate_backend(pid) from pg_locks join pg_stat_activity using (pid)
                where relation = 'ledger'::regclass and mode = 'RowShareLock' and datname = current_database() and usename = current_user
                """)));
        return acquired;
    }

    /** Returns once all earlier commits are replicated. Throws {@link BillingErrors#UNAVAILABLE} if this holder is deposed. */
    public void renew() {
        database.write(sql -> {
            sql.update(BOUNDED);
            requireOne(sql.update("update lease set renewed = now() where term = ?", term));
        });
    }

    void requireHeld(Sql sql) {
        requireOne(sql.number("select count(*) from lease where term = ?", term));
    }

    private static void requireOne(long rows) {
        if (rows != 1) {
            throw new StateMeshException(
                    BillingErrors.UNAVAILABLE, "Another control machine has taken over billing.", "try again");
        }
    }
}
