// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;

/**
 * The tables of a component, with their migrations and their dump.
 *
 * <p>A dump is a ZIP file with the schema version as its comment, and one entry per table in the text format of
 * {@code COPY}. Unlike {@code pg_dump}, it needs no client program of the server's version, and it holds no statements.
 * A dump reads all tables from one snapshot. Migrations must not insert rows into dumped tables, because a restore runs
 * them first and would then load those rows again.
 *
 * @param migrations SQL scripts, of which the first leads to version 1; a released one never changes
 * @param tables the tables to dump, each after those that it refers to
 */
public record Schema(List<String> migrations, List<String> tables) {
    /**
     * Migrates to the newest version in one transaction. An empty database is first filled from the dump, if that file
     * exists.
     */
    public void open(Database database, Path dump) {
        database.write(sql -> {
            sql.update("select pg_advisory_xact_lock(hashtext('statemesh schema'))");
            sql.update(
                    "create table if not exists schema_version (version int primary key, applied timestamptz not null default now())");
            if (version(sql) == 0 && Files.exists(dump)) {
                load(sql, dump);
            }
            migrate(sql, migrations.size());
        });
    }

    /** Replaces a file with a consistent dump that only its owner can read, without blocking writers. */
    public void dump(Database database, Path file) {
        database.read(sql -> {
            try {
                AtomicFile.replace(file, out -> write(sql, new ZipOutputStream(out)), AtomicFile.OWNER_ONLY);
                return file;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void write(Sql sql, ZipOutputStream zip) throws IOException {
        zip.setComment(Integer.toString(version(sql)));
        try {
            for (String table : tables) {
                // A backup before an upgrade finds the tables of later migrations missing.
                if (version(sql) < migrations.size() && sql.number("select count(to_regclass(?))", table) == 0) {
                    continue;
                }
                zip.putNextEntry(new ZipEntry(table));
                sql.copy().copyOut("copy " + table + " to stdout", zip);
            }
        } catch (SQLException e) {
            throw PostgresErrors.failed(e);
        }
        zip.finish();
    }

    private void load(Sql sql, Path dump) {
        try (ZipFile zip = new ZipFile(dump.toFile())) {
            String version = String.valueOf(zip.getComment());
            if (!version.matches("\\d{1,9}")) {
                throw new IOException("the comment of the ZIP file is not a schema version");
            }
            migrate(sql, Integer.parseInt(version));
            for (ZipEntry table : Collections.list(zip.entries())) {
                sql.copy()
                        .copyIn(
                                "copy \"" + table.getName().replace("\"", "\"\"") + "\" from stdin",
                                zip.getInputStream(table));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(dump + " cannot be read", e);
        } catch (SQLException e) {
            throw PostgresErrors.failed(e);
        }
    }

    private void migrate(Sql sql, int target) {
        int present = version(sql);
        if (Math.max(present, target) > migrations.size()) {
            throw new StateMeshException(
                    PostgresErrors.UNSUITABLE,
                    "The data has schema version " + Math.max(present, target)
                            + ", which a later version of StateMesh wrote.",
                    List.of("accepted: up to " + migrations.size()),
                    List.of("upgrade StateMesh"));
        }
        for (int version = present + 1; version <= target; version++) {
            sql.update(migrations.get(version - 1));
            sql.update("insert into schema_version (version) values (?)", version);
        }
    }

    private static int version(Sql sql) {
        return Math.toIntExact(sql.number("select max(version) from schema_version"));
    }
}
