// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;

/** One SQLite connection with its prepared statements. Only one thread uses it at a time. */
final class Sql implements AutoCloseable {
    private static final int BUSY_TIMEOUT_MILLIS = 5000;

    /** Maps or visits the current row. */
    @FunctionalInterface
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private final List<Runnable> afterCommit = new ArrayList<>();

    Sql(Path file, int cacheKibibytes) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setGetGeneratedKeys(false);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        config.setCacheSize(-cacheKibibytes);
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setOpenMode(org.sqlite.SQLiteOpenMode.NOMUTEX);
        connection = config.createConnection("jdbc:sqlite:" + file.toUri());
    }

    /** Runs statements without parameters to their end. */
    void script(String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(statements);
        }
    }

    int update(String statement, @Nullable Object... values) throws SQLException {
        return bind(statement, values).executeUpdate();
    }

    /** Visits rows until the visitor returns false. */
    void scan(String query, Row<Boolean> visitor, @Nullable Object... values) throws SQLException {
        try (ResultSet rows = bind(query, values).executeQuery()) {
            boolean wantsMore = true;
            while (wantsMore && rows.next()) {
                wantsMore = visitor.read(rows);
            }
        }
    }

    <T> List<T> list(String query, Row<T> mapper, @Nullable Object... values) throws SQLException {
        List<T> all = new ArrayList<>();
        scan(query, row -> all.add(mapper.read(row)), values);
        return all;
    }

    <T> Optional<T> first(String query, Row<T> mapper, @Nullable Object... values) throws SQLException {
        try (ResultSet rows = bind(query, values).executeQuery()) {
            return rows.next() ? Optional.of(mapper.read(rows)) : Optional.empty();
        }
    }

    /** Returns the first column of the first row, or 0. */
    long number(String query, @Nullable Object... values) throws SQLException {
        return first(query, row -> row.getLong(1), values).orElse(0L);
    }

    /** Reads a text column that is not null. The driver's {@code getString} is slower, because it calls back from JNI. */
    static String text(ResultSet row, int column) throws SQLException {
        return new String(row.getBytes(column), UTF_8);
    }

    /** The actions that run once the current change is durable, before its caller continues. */
    List<Runnable> afterCommit() {
        return afterCommit;
    }

    /** The driver closes a statement that failed, so none can be trusted after an error. */
    void forgetStatements() throws SQLException {
        List<PreparedStatement> all = List.copyOf(statements.values());
        statements.clear();
        for (PreparedStatement prepared : all) {
            prepared.close();
        }
    }

    private PreparedStatement bind(String text, @Nullable Object... values) throws SQLException {
        PreparedStatement prepared = statements.get(text);
        if (prepared == null) {
            prepared = connection.prepareStatement(text);
            statements.put(text, prepared);
        }
        for (int i = 0; i < values.length; i++) {
            prepared.setObject(i + 1, values[i]);
        }
        return prepared;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
