// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static net.statemesh.postgres.Failures.printed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("acceptance")
@Timeout(120)
class TransactionTest {
    @TempDir
    private static Path home;

    @AutoClose
    private static TestServer postgres;

    @BeforeAll
    static void startServer() throws IOException {
        postgres = new TestServer(home);
    }

    @BeforeEach
    void createTable() {
        postgres.clear();
        postgres.execute("create table item (id bigint unique deferrable initially deferred, name text)");
    }

    @Test
    void changesBecomeVisibleAtTheCommit() {
        int changed = postgres.database.transaction(sql -> {
            int rows = sql.update("insert into item values (1), (2)");
            assertThat(ids()).isEmpty();
            return rows;
        });

        assertThat(changed).isEqualTo(2);
        assertThat(ids()).containsExactly("1", "2");
    }

    @Test
    void exceptionRollsBackAndReachesTheCaller() {
        IllegalStateException thrown = new IllegalStateException("the work gives up");

        assertThatThrownBy(() -> postgres.database.write(sql -> {
                    sql.update("insert into item values (1)");
                    throw thrown;
                }))
                .isSameAs(thrown);

        assertThat(ids()).isEmpty();
    }

    /** The duplicate is detected only at the commit, because the constraint is deferred. */
    @ParameterizedTest
    @CsvSource({"select 1 / 0, division by zero", "insert into item values (1), duplicate key"})
    void failedStatementOrCommitRollsBackAndIsNotRetried(String statement, String cause) {
        AtomicInteger runs = new AtomicInteger();

        String error = printed(
                PostgresErrors.FAILED,
                () -> postgres.database.write(sql -> {
                    runs.incrementAndGet();
                    sql.update("insert into item values (1)");
                    sql.update(statement);
                }));

        assertThat(error).contains(cause).doesNotContain(postgres.url.password());
        assertThat(runs).hasValue(1);
        assertThat(ids()).isEmpty();
    }

    @Test
    void transactionFailsEvenIfItsWorkCatchesTheErrorOfAStatement() {
        String error = printed(
                PostgresErrors.FAILED,
                () -> postgres.database.write(sql -> {
                    sql.update("insert into item values (1)");
                    assertThatThrownBy(() -> sql.update("select 1 / 0")).isInstanceOf(StateMeshException.class);
                }));

        assertThat(error).contains("rolled back");
        assertThat(ids()).isEmpty();
    }

    @Test
    void readSeesOneSnapshotAndWriteSeesEachCommit() {
        assertThat(postgres.database.read(TransactionTest::rowsAppearingMeanwhile))
                .isZero();
        assertThat(postgres.database.transaction(TransactionTest::rowsAppearingMeanwhile))
                .isOne();
    }

    @Test
    void readCannotWrite() {
        assertThat(printed(
                        PostgresErrors.FAILED,
                        () -> postgres.database.read(sql -> sql.update("insert into item values (1)"))))
                .contains("read-only transaction");
    }

    @Test
    void arrayParametersAndResultsOfSeveralFetchesArriveUnchanged() {
        List<Integer> rows = IntStream.range(0, 4500).boxed().toList();

        postgres.database.write(sql -> sql.update(
                "insert into item select * from unnest(?, ?)",
                Sql.numbers(rows, id -> id),
                Sql.texts(rows, id -> "it's {\"ü\",\\" + id)));

        assertThat(postgres.column("select name from item order by id"))
                .isEqualTo(rows.stream().map(id -> "it's {\"ü\",\\" + id).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"select id from item", "select max(id) from item"})
    void missingNumberIsZero(String query) {
        long number = postgres.database.read(sql -> sql.number(query));

        assertThat(number).isZero();
    }

    private static Long rowsAppearingMeanwhile(Sql sql) {
        long before = sql.number("select count(*) from item");
        postgres.execute("insert into item values (null)");
        return sql.number("select count(*) from item") - before;
    }

    private static List<String> ids() {
        return postgres.column("select id from item order by id");
    }
}
