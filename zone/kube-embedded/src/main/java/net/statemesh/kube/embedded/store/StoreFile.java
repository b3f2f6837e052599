// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.statemesh.machine.Json;

/**
 * A store that no server has open, such as the copy in a backup. Changes take effect one by one, without
 * validation.
 */
public final class StoreFile implements AutoCloseable {
    /** The name of the store in a server's data folder. SQLite's side files begin with it. */
    public static final String NAME = "objects.sqlite";

    private static final String LOG_SUFFIX = "-wal";
    private static final int LOG_HEADER_BYTES = 32;
    private static final int MAX_ATTEMPTS = 20;

    private final Path file;
    private final Connection connection;

    private StoreFile(Path file) throws SQLException {
        this.file = file;
        connection = DriverManager.getConnection("jdbc:sqlite:" + file);
    }

    /** Opens a store after checking its format and the integrity of all pages. */
    public static StoreFile open(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new NoSuchFileException(file.toString());
        }
        try {
            StoreFile store = new StoreFile(file);
            try {
                store.check();
                return store;
            } catch (SQLException e) {
                store.close();
                throw e;
            }
        } catch (SQLException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private void check() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            SqliteJournal.refuseLaterFormat(statement);
            try (ResultSet rows = statement.executeQuery("PRAGMA integrity_check(1)")) {
                if (!rows.next() || !"ok".equals(rows.getString(1))) {
                    throw new SQLException("it is damaged: " + rows.getString(1));
                }
            }
            statement.executeQuery("SELECT revision FROM counter").close();
        }
    }

    /**
     * Copies the store in {@code dataFolder} as of one commit, whether a server is running on it or not.
     *
     * <p>A server holds SQLite's exclusive lock, so the files are copied as bytes: first the database, then the
     * write-ahead log. A checkpoint that tears the first copy writes only pages from the log, and opening the copy
     * applies them again. That holds unless the log restarted meanwhile, which changes its header; the copy is then
     * repeated.
     *
     * @param workFolder an empty private folder, which receives the result
     * @return a compacted copy, in which nothing remains of deleted objects
     */
    public static Path copy(Path dataFolder, Path workFolder) throws IOException {
        Path raw = workFolder.resolve("raw.sqlite");
        int attempts = 0;
        while (!copyBytes(dataFolder.resolve(NAME), raw)) {
            if (++attempts == MAX_ATTEMPTS) {
                throw new IOException("the store changed too quickly in " + MAX_ATTEMPTS
                        + " attempts to copy it; try again when the API is less busy");
            }
        }
        Path copy = workFolder.resolve(NAME);
        try (StoreFile store = open(raw)) {
            store.update("DROP TABLE IF EXISTS past");
            store.update("VACUUM INTO ?", copy.toString());
        }
        Files.delete(raw);
        return copy;
    }

    private static boolean copyBytes(Path from, Path to) throws IOException {
        String before = generation(from);
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        Files.deleteIfExists(log(to));
        try {
            Files.copy(log(from), log(to));
        } catch (NoSuchFileException _) {
            // a server that stopped cleanly leaves no log
        }
        return before.equals(generation(from));
    }

    private static String generation(Path file) throws IOException {
        byte[] header;
        try (InputStream log = Files.newInputStream(log(file))) {
            header = log.readNBytes(LOG_HEADER_BYTES);
        } catch (NoSuchFileException _) {
            header = new byte[0];
        }
        return header.length == LOG_HEADER_BYTES
                ? Arrays.toString(header)
                : Files.getLastModifiedTime(file) + " " + Files.size(file);
    }

    private static Path log(Path file) {
        return file.resolveSibling(file.getFileName() + LOG_SUFFIX);
    }

    /** The keys of all objects of a resource, in order. */
    public List<ObjectKey> keys(String resource) throws IOException {
        try (PreparedStatement query =
                        prepare("SELECT namespace, name FROM objects WHERE resource = ? ORDER BY 1, 2", resource);
                ResultSet rows = query.executeQuery()) {
            List<ObjectKey> keys = new ArrayList<>();
            while (rows.next()) {
                keys.add(new ObjectKey(resource, rows.getString(1), rows.getString(2)));
            }
            return keys;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** The JSON of an object that exists. */
    public byte[] read(ObjectKey key) throws IOException {
        try (PreparedStatement query = prepare(
                        "SELECT json FROM objects WHERE resource = ? AND namespace = ? AND name = ?",
                        key.resource(),
                        key.namespace(),
                        key.name());
                ResultSet rows = query.executeQuery()) {
            if (!rows.next()) {
                throw new SQLException(key + " does not exist");
            }
            return rows.getBytes(1);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Adds an object at a new revision. */
    public void create(ObjectKey key, ObjectNode object) throws IOException {
        skipRevisions(1);
        try (PreparedStatement query = prepare("SELECT revision FROM counter");
                ResultSet rows = query.executeQuery()) {
            long revision = rows.next() ? rows.getLong(1) : 0;
            ObjectNode stored = object.deepCopy();
            stored.withObject("/metadata").put("resourceVersion", Long.toString(revision));
            update(
                    "INSERT INTO objects(resource, namespace, name, revision, json) VALUES(?,?,?,?,?)",
                    key.resource(),
                    key.namespace(),
                    key.name(),
                    revision,
                    Json.bytes(stored));
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    public void replace(ObjectKey key, byte[] json) throws IOException {
        update(
                "UPDATE objects SET json = ? WHERE resource = ? AND namespace = ? AND name = ?",
                json,
                key.resource(),
                key.namespace(),
                key.name());
    }

    public void delete(ObjectKey key) throws IOException {
        update(
                "DELETE FROM objects WHERE resource = ? AND namespace = ? AND name = ?",
                key.resource(),
                key.namespace(),
                key.name());
    }

    /**
     * Skips revisions, so that a restored store does not reuse a resource version that clients saw after the backup.
     */
    public void skipRevisions(long count) throws IOException {
        update("UPDATE counter SET revision = revision + ?", count);
    }

    private void update(String sql, Object... values) throws IOException {
        try (PreparedStatement statement = prepare(sql, values)) {
            statement.execute();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    private IOException failure(SQLException cause) {
        return new IOException("cannot use " + file + ": " + cause.getMessage(), cause);
    }

    @Override
    public void close() throws IOException {
        try {
            connection.close();
        } catch (SQLException e) {
            throw failure(e);
        }
    }
}
