// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static net.statemesh.postgres.Failures.printed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
@Timeout(120)
class MigrationTest {
    private static final String CREATE = "create table item (name text); insert into item values ('1')";

    @TempDir
    private static Path home;

    @AutoClose
    private static TestServer postgres;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startServer() throws IOException {
        postgres = new TestServer(home);
    }

    @BeforeEach
    void clearDatabase() {
        postgres.clear();
    }

    @Test
    void migrationsRunInOrderAndAreRecorded() {
        open(CREATE, append(2), append(3));

        assertState("123", "1", "2", "3");
    }

    @Test
    void eachMigrationRunsOnlyOnce() {
        open(CREATE, append(2));
        open(CREATE, append(2));
        assertState("12", "1", "2");

        open(CREATE, append(2), append(3));
        assertState("123", "1", "2", "3");
    }

    @Test
    void failingMigrationUndoesTheWholeUpgrade() {
        open(CREATE);

        assertThat(printed(
                        PostgresErrors.FAILED,
                        () -> open(CREATE, append(2), "create table extra (id int); select 1 / 0")))
                .contains("division by zero");

        assertState("1", "1");
        assertThat(postgres.tables()).doesNotContain("extra");
    }

    @Test
    void failingFirstStartLeavesTheDatabaseEmpty() {
        assertThat(printed(PostgresErrors.FAILED, () -> open(CREATE, "not a statement")))
                .contains("syntax error");

        assertThat(postgres.tables()).isEmpty();
    }

    @Test
    void newerSchemaIsRefusedAndKept() {
        open(CREATE, append(2));

        assertThat(printed(PostgresErrors.UNSUITABLE, () -> open(CREATE)))
                .contains("schema version 2", "accepted: up to 1", "upgrade StateMesh");

        assertState("12", "1", "2");
    }

    @Test
    void twoMigratorsAtOnceApplyEachMigrationOnce() throws Exception {
        Runnable migrator = () -> open("select pg_advisory_xact_lock(7)", CREATE, append(3));

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            // The first migration waits for this transaction, which ends only when both migrators have begun.
            List<Future<?>> migrators = postgres.database.transaction(sql -> {
                sql.update("select pg_advisory_xact_lock(7)");
                List<Future<?>> started = List.of(threads.submit(migrator), threads.submit(migrator));
                while (sql.number("select count(*) from pg_locks where not granted") < 2) {
                    assertThat(started).noneMatch(Future::isDone);
                    assertThat(Thread.currentThread().isInterrupted())
                            .as("timed out")
                            .isFalse();
                }
                return started;
            });
            for (Future<?> each : migrators) {
                each.get();
            }
        }

        assertState("13", "1", "2", "3");
    }

    private static String append(int digit) {
        return "update item set name = name || '" + digit + "'";
    }

    private void open(String... migrations) {
        new Schema(List.of(migrations), List.of()).open(postgres.database, folder.resolve("absent.zip"));
    }

    private static void assertState(String name, String... versions) {
        assertThat(postgres.column("select name from item")).containsExactly(name);
        assertThat(postgres.column("select version from schema_version order by 1"))
                .containsExactly(versions);
    }
}
