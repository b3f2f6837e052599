// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.database;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.files.metadata.Overlay;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.LruCache;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.Schema;
import net.statemesh.postgres.Sql;
import org.jspecify.annotations.Nullable;

/**
 * Stores the records in one PostgreSQL table. A batch of changes is one statement. The service is the only writer, so
 * it caches what it reads.
 */
public final class PostgresRecords implements RecordStore {
    private static final long CACHE_BYTES = 32L << 20;
    private static final int CACHE_ENTRY_BYTES = 200;
    private static final int JOURNAL_PAGE = 10_000;
    private static final Schema SCHEMA = new Schema(List.of("""
            create table records (key bytea primary key, value bytea not null) with (fillfactor = 80);
            alter table records alter value set storage external;
            create table journal (number bigint generated always as identity primary key, keys bytea[] not null);
            """), List.of());
    private static final String WRITE = """
            with deleted as (delete from records where key = any (?::bytea[])),
                 written as (insert into records select * from unnest(?::bytea[], ?::bytea[])
                             on conflict (key) do update set value = excluded.value)
            insert into journal (keys) select keys from (select ?::bytea[] as keys) as given where cardinality(keys) > 0
            """;

    /** The driver sends both statements together, which saves a round trip. It skips the commit after an error. */
    private static final String WRITE_AND_COMMIT = WRITE + "; commit";

    private final Database database;
    private final LruCache<Bytes, Row> cache = new LruCache<>(CACHE_BYTES);

    /** Creates or migrates the tables. */
    public PostgresRecords(Database database, Path home) {
        this.database = database;
        database.requireDurable();
        SCHEMA.open(database, home.resolve("dump.zip"));
    }

    @Override
    public void update(Consumer<Overlay> work) {
        Collection<Row> changes = database.transaction(sql -> {
            Overlay overlay = new Overlay(new Cached(new Table(sql)));
            work.accept(overlay);
            write(sql, WRITE_AND_COMMIT, overlay.changes(), true);
            return overlay.changes();
        });
        changes.forEach(this::remember);
    }

    @Override
    public void load(Consumer<Consumer<List<Row>>> work) {
        cache.clear();
        database.write(sql -> work.accept(rows -> write(sql, WRITE, rows, false)));
    }

    @Override
    public <T> T snapshot(Function<Snapshot, T> work) {
        return database.read(sql -> work.apply(new Table(sql)));
    }

    @Override
    public void trimJournal(long end) {
        database.write(sql -> sql.update("delete from journal where number <= ?", end));
    }

    private static void write(Sql sql, String statement, Collection<Row> changes, boolean journal) {
        if (!changes.isEmpty()) {
            sql.update(
                    statement,
                    column(changes, row -> row.value() == null, Row::key),
                    column(changes, row -> row.value() != null, Row::key),
                    column(changes, row -> row.value() != null, row -> requireNonNull(row.value())),
                    column(changes, row -> journal && RecordKeys.isBackedUp(row.key()), Row::key));
        }
    }

    private static Object column(Collection<Row> rows, Predicate<Row> which, Function<Row, Bytes> column) {
        return rows.stream().filter(which).map(column).map(Bytes::array).toArray(byte[][]::new);
    }

    private void remember(Row row) {
        cache.put(row.key(), row, CACHE_ENTRY_BYTES + row.sizeBytes());
    }

    private final class Cached implements Records {
        private final Table table;

        Cached(Table table) {
            this.table = table;
        }

        @Override
        public @Nullable Bytes get(Bytes key) {
            Row row = cache.get(key);
            if (row == null) {
                row = new Row(key, table.get(key));
                remember(row);
            }
            return row.value();
        }

        @Override
        public void prefetch(List<Bytes> keys) {
            List<Bytes> missing =
                    keys.stream().filter(key -> cache.get(key) == null).toList();
            table.getAll(missing).forEach(PostgresRecords.this::remember);
        }

        @Override
        public List<Row> scan(Range range, int limit) {
            return table.scan(range, limit);
        }
    }

    private record Table(Sql sql) implements Snapshot {
        private static final Sql.Row<Row> ROW = row -> {
            byte[] value = row.getBytes(2);
            return new Row(new Bytes(row.getBytes(1)), value == null ? null : new Bytes(value));
        };

        @Override
        public @Nullable Bytes get(Bytes key) {
            return sql.first("select key, value from records where key = ?", ROW, (Object) key.array())
                    .map(Row::value)
                    .orElse(null);
        }

        List<Row> getAll(List<Bytes> keys) {
            return keys.isEmpty()
                    ? List.of()
                    : sql.list(
                            "select wanted, (select value from records where key = wanted) from unnest(?::bytea[]) as wanted",
                            ROW,
                            (Object) keys.stream().map(Bytes::array).toArray(byte[][]::new));
        }

        @Override
        public List<Row> scan(Range range, int limit) {
            return sql.list(
                    "select key, value from records where key >= ? and key < ? order by key limit ?",
                    ROW,
                    range.from().array(),
                    range.to().array(),
                    limit);
        }

        @Override
        public long journalEnd() {
            return sql.number("select max(number) from journal");
        }

        @Override
        public void forEachChange(Consumer<Row> visitor) {
            sql.update("declare changed no scroll cursor for select distinct unnest(keys) from journal");
            List<Bytes> keys;
            do {
                keys = sql.list("fetch " + JOURNAL_PAGE + " from changed", row -> new Bytes(row.getBytes(1)));
                for (int from = 0; from < keys.size(); from += PAGE) {
                    getAll(keys.subList(from, Math.min(from + PAGE, keys.size())))
                            .forEach(visitor);
                }
            } while (!keys.isEmpty());
            sql.update("close changed");
        }
    }
}
