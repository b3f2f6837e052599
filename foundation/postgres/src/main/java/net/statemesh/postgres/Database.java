// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** A thread-safe pool of connections. It connects on demand, so it outlives restarts of the server. */
public final class Database implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 8;
    private static final int OLDEST_MAJOR_VERSION = 14;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);

    /** The pool would announce its start and end in the output of commands. */
    private static final Logger POOL_LOG = Logger.getLogger("com.zaxxer.hikari");

    private final HikariDataSource pool = new HikariDataSource();

    public Database(DatabaseUrl url) {
        this(url, RESPONSE_TIMEOUT);
    }

    public Database(DatabaseUrl url, Duration responseTimeout) {
        POOL_LOG.setLevel(Level.WARNING);
        pool.setJdbcUrl(url.jdbc());
        pool.setUsername(url.user());
        pool.setPassword(url.password());
        pool.setMaximumPoolSize(MAX_CONNECTIONS);
        pool.setMinimumIdle(0);
        pool.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        pool.setConnectionTimeout(CONNECT_TIMEOUT.toMillis());
        pool.setInitializationFailTimeout(-1);
        pool.setAutoCommit(false);
        pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        pool.addDataSourceProperty("socketTimeout", Long.toString(responseTimeout.toSeconds()));
    }

    /**
     * Runs one READ COMMITTED transaction, without retries. After {@link PostgresErrors#FAILED}, it may or may not have
     * been committed.
     */
    public <T> T transaction(Function<Sql, T> work) {
        // The pool rolls back a connection that is returned without a commit.
        try (Connection connection = pool.getConnection()) {
            T result = work.apply(new Sql(connection));
            // After a failed statement, the server turns a commit into a rollback, and the driver reports success.
            if (connection.unwrap(BaseConnection.class).getTransactionState() == TransactionState.FAILED) {
                throw new SQLException("The transaction was rolled back, because one of its statements failed.");
            }
            connection.commit();
            return result;
        } catch (SQLException e) {
            throw PostgresErrors.failed(e);
        }
    }

    public void write(Consumer<Sql> work) {
        transaction(sql -> {
            work.accept(sql);
            return true;
        });
    }

    /** Runs queries that all see the same snapshot. */
    public <T> T read(Function<Sql, T> work) {
        return transaction(sql -> {
            sql.update("set transaction isolation level repeatable read, read only");
            return work.apply(sql);
        });
    }

    /**
     * Checks a database that an administrator has named. It connects only once, so a wrong password is reported
     * immediately.
     */
    public static void requireUsable(DatabaseUrl url) {
        try (Connection connection = DriverManager.getConnection(url.jdbc(), url.user(), url.password())) {
            Sql sql = new Sql(connection);
            requireNone(durabilityFaults(sql));
            if (sql.number(
                            "select count(*) where has_schema_privilege(current_schema(), 'create') and current_setting('transaction_read_only') = 'off'")
                    == 0) {
                throw new StateMeshException(
                        PostgresErrors.UNSUITABLE,
                        "The user " + url.user() + " cannot create tables in the database.",
                        List.of(url.toString()),
                        List.of("name a database that this user owns, on a primary server"));
            }
        } catch (SQLException e) {
            throw PostgresErrors.failed(e);
        }
    }

    /** Throws if the server is too old, or may lose a committed transaction in a crash. */
    public void requireDurable() {
        requireNone(read(Database::durabilityFaults));
    }

    private static List<String> durabilityFaults(Sql sql) {
        return sql.list("""
                select name || ' is ' || setting from pg_settings
                where name in ('fsync', 'synchronous_commit') and setting = 'off'
                   or name = 'server_version' and current_setting('server_version_num')::int / 10000 < ?
                """, row -> row.getString(1), OLDEST_MAJOR_VERSION);
    }

    private static void requireNone(List<String> faults) {
        if (!faults.isEmpty()) {
            throw new StateMeshException(
                    PostgresErrors.UNSUITABLE,
                    "The PostgreSQL server is not suitable: " + String.join(", ", faults) + ".",
                    List.of("accepted: version " + OLDEST_MAJOR_VERSION
                            + " or later, with fsync and synchronous_commit on"),
                    List.of("change the server's settings"));
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
