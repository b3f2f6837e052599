// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.payments.evm.Chain;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.Schema;
import net.statemesh.postgres.Sql;

/** The ledger of one zone. Writers run one at a time, also across processes, and never block readers. */
public final class Ledger {
    /** The table {@code account} is not dumped, because loading the transfers rebuilds it. */
    public static final Schema SCHEMA = new Schema(
            List.of(
                    script("1.sql"),
                    script("2.sql"),
                    script("3.sql"),
                    script("4.sql"),
                    script("5.sql"),
                    script("6.sql"),
                    script("7.sql")),
            List.of(
                    "ledger",
                    "posting",
                    "transfer",
                    "project",
                    "monthly_spend",
                    "evidence",
                    "period",
                    "charge",
                    "payment",
                    "payee",
                    "withdrawal",
                    "leaves",
                    "notification",
                    "pot_wallet",
                    "former_total",
                    "held_earning",
                    "move",
                    "node_holdback",
                    "deduction",
                    "former_link"));

    private final Database database;
    private final Optional<LedgerLease> lease;

    /**
     * How far the ledger has come. Times are seconds since the epoch.
     *
     * @param escrow identifies the chain and the contract that hold the deposits; empty at first
     * @param finalUntil periods that end by then are not adjusted any more
     * @param arrivals the number of usage records that were received
     */
    public record Position(
            String escrow, boolean escrowClosed, long followedBlock, long closedUntil, long finalUntil, long arrivals) {
        public static Position in(Sql sql) {
            return sql.first(
                            "select escrow, escrow_closed, followed_block, closed_until, final_until, arrivals from ledger",
                            row -> new Position(
                                    row.getString(1),
                                    row.getBoolean(2),
                                    row.getLong(3),
                                    row.getLong(4),
                                    row.getLong(5),
                                    row.getLong(6)))
                    .orElseThrow();
        }
    }

    private Ledger(Database database, Optional<LedgerLease> lease) {
        this.lease = lease;
        this.database = database;
    }

    /**
     * Migrates the database. An empty one starts from the dump if that exists, and otherwise bills from {@code now} on.
     */
    public static Ledger open(Database database, String zone, Path dump, Instant now) {
        database.requireDurable();
        SCHEMA.open(database, dump);
        String owner = database.transaction(sql -> {
            sql.update(
                    "insert into ledger (zone, closed_until) values (?, ?) on conflict do nothing",
                    zone,
                    now.truncatedTo(ChronoUnit.MINUTES).getEpochSecond());
            return sql.first("select zone from ledger", row -> row.getString(1)).orElseThrow();
        });
        if (!owner.equals(zone)) {
            throw new StateMeshException(
                    BillingErrors.LEDGER_DIVERGED,
                    "The database holds the ledger of the zone " + owner + ", not of " + zone + ".",
                    "give each zone a database of its own");
        }
        return new Ledger(database, Optional.empty());
    }

    /** Returns a view whose writes fail once the lease has another holder. */
    public Ledger heldBy(LedgerLease held) {
        return new Ledger(database, Optional.of(held));
    }

    /** Returns a view of the chain that renews the lease before each transaction, so that a deposed settler sends none. */
    public Chain fence(Chain chain) {
        return chain.guardedBy(() -> lease.ifPresent(LedgerLease::renew));
    }

    public <T> T read(Function<Sql, T> work) {
        return database.read(work);
    }

    public void write(Consumer<Sql> work) {
        database.write(sql -> work.accept(locked(sql)));
    }

    public <T> T change(Function<Sql, T> work) {
        return database.transaction(sql -> work.apply(locked(sql)));
    }

    public Position position() {
        return read(Position::in);
    }

    /** Returns the length of a billing period. The first call stores the given one for good. */
    public int periodSeconds(IntSupplier first) {
        return Math.toIntExact(change(sql -> {
            if (sql.number("select period_seconds from ledger") == 0) {
                sql.update("update ledger set period_seconds = ?", first.getAsInt());
            }
            return sql.number("select period_seconds from ledger");
        }));
    }

    private Sql locked(Sql sql) {
        sql.update("select from ledger for update");
        lease.ifPresent(held -> held.requireHeld(sql));
        return sql;
    }

    private static String script(String name) {
        try (InputStream in = Objects.requireNonNull(Ledger.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
