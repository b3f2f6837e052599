// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.daemon.Daemon;
import org.jspecify.annotations.Nullable;

/** A client of PostgreSQL outside the zone: commits numbered rows wherever the database is, and remembers what it was told. */
final class RowWriter implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(25);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Supplier<Optional<String>> address;
    private final Daemon daemon;
    private @Nullable Connection connection;
    private volatile long committed;
    private Instant lastBegun = Instant.MIN;
    private Instant lastCommit = Instant.now();
    private Duration longestGap = Duration.ZERO;

    RowWriter(Supplier<Optional<String>> address) {
        this.address = address;
        daemon = Daemon.start("rows", Set.of(), this::turn);
    }

    private Connection connect(int timeoutSeconds) throws SQLException {
        String host = address.get().orElseThrow(() -> new SQLException("no replica"));
        return DriverManager.getConnection("jdbc:postgresql://" + host
                + "/postgres?user=shop&sslmode=disable&connectTimeout=1&socketTimeout=" + timeoutSeconds);
    }

    private Duration turn() throws SQLException {
        Instant begun = Instant.now();
        try {
            connection = connection != null ? connection : connect(2);
            try (Statement statement = connection.createStatement()) {
                statement.execute((committed == 0 ? "create table if not exists rows (n bigint primary key);" : "")
                        + "insert into rows values (" + (committed + 1)
                        + ") on conflict (n) do update set n = excluded.n");
            }
            note(begun);
        } catch (SQLException _) {
            try (Connection _ = connection) {
                connection = null;
            }
        }
        return PAUSE;
    }

    private synchronized void note(Instant begun) {
        committed++;
        Instant now = Instant.now();
        longestGap = Collections.max(List.of(longestGap, Duration.between(lastCommit, now)));
        lastCommit = now;
        lastBegun = begun;
        notifyAll();
    }

    /** Until a row that is begun from now on is committed; the longest time without a commit since the last call. */
    synchronized Duration awaitCommit() throws InterruptedException {
        Instant from = Instant.now();
        while (lastBegun.isBefore(from)) {
            if (Instant.now().isAfter(from.plus(PATIENCE))) {
                throw new IllegalStateException("no commit for " + PATIENCE);
            }
            wait(PATIENCE.toMillis());
        }
        Duration gap = longestGap;
        longestGap = Duration.ZERO;
        return gap;
    }

    long committed() {
        return committed;
    }

    String ask(String query) throws SQLException {
        try (Connection own = connect((int) PATIENCE.toSeconds());
                Statement statement = own.createStatement();
                ResultSet answer = statement.executeQuery(query)) {
            answer.next();
            return answer.getString(1);
        }
    }

    @Override
    public void close() {
        daemon.close();
    }
}
