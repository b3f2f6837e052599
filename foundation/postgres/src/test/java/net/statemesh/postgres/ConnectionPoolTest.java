// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static net.statemesh.postgres.Failures.printed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
@Timeout(120)
class ConnectionPoolTest {
    private static final int MAX_CONNECTIONS = 8;

    @TempDir
    private static Path home;

    @AutoClose
    private static TestServer postgres;

    @BeforeAll
    static void startServer() throws IOException {
        postgres = new TestServer(home);
    }

    @Test
    void transactionsBeyondTheLimitWaitForAConnection() throws Exception {
        int transactions = 3 * MAX_CONNECTIONS;
        CyclicBarrier fullPool = new CyclicBarrier(MAX_CONNECTIONS);
        List<Long> backends = new ArrayList<>();

        try (Database database = new Database(postgres.url);
                ExecutorService threads = Executors.newFixedThreadPool(transactions)) {
            Callable<Long> transaction = () -> database.transaction(sql -> {
                await(fullPool);
                return sql.number("select pg_backend_pid()");
            });
            // A larger pool would keep growing during the later rounds, because threads are waiting for it.
            for (int round = 0; round < 20; round++) {
                for (Future<Long> backend : threads.invokeAll(Collections.nCopies(transactions, transaction))) {
                    backends.add(backend.get());
                }
            }
        }

        assertThat(backends.stream().distinct()).hasSize(MAX_CONNECTIONS);
    }

    @Test
    void failedTransactionsReturnTheirConnections() {
        try (Database database = new Database(postgres.url)) {
            for (int i = 0; i <= MAX_CONNECTIONS; i++) {
                assertThat(printed(PostgresErrors.FAILED, () -> database.write(sql -> sql.update("select 1 / 0"))))
                        .contains("division by zero");
            }
        }
    }

    @Test
    void restartFailsTheOpenTransactionAndThePoolReconnects() {
        try (Database database = new Database(postgres.url)) {
            database.write(sql -> sql.update("create table item (id int); insert into item values (1)"));

            String error = printed(
                    PostgresErrors.FAILED,
                    () -> database.write(sql -> {
                        sql.update("insert into item values (2)");
                        assertThatCode(postgres::restart).doesNotThrowAnyException();
                    }));

            assertThat(error).doesNotContain(postgres.url.password());
            assertThat(idsAfterReconnecting(database)).containsExactly(1);
        }
    }

    /** The pool does not check a connection that it has used very recently, so each one may fail once. */
    private static List<Integer> idsAfterReconnecting(Database database) {
        for (int failures = 0; ; failures++) {
            try {
                return database.read(sql -> sql.list("select id from item", row -> row.getInt(1)));
            } catch (StateMeshException e) {
                assertThat(failures).as("failures before %s", e.evidence()).isLessThan(MAX_CONNECTIONS);
            }
        }
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await(1, TimeUnit.MINUTES);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new AssertionError("the pool did not reach its limit", e);
        }
    }
}
