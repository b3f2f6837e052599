// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A journal in one SQLite file, whose write-ahead log is synced at every commit. The table {@code objects} holds
 * current versions, {@code past} holds replaced large versions, and {@code counter} holds the last revision. All calls
 * synchronize on one connection.
 */
final class SqliteJournal implements Journal {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteJournal.class);
    private static final String UPSERT =
            "INSERT INTO objects(resource, namespace, name, revision, json) VALUES(?,?,?,?,?)"
                    + " ON CONFLICT(resource, namespace, name) DO UPDATE SET revision = excluded.revision, json = excluded.json";
    /** Saves a replaced large version, which watches and lists may still read. */
    private static final String KEEP = "INSERT OR REPLACE INTO past SELECT revision, json FROM objects"
            + " WHERE resource = ? AND namespace = ? AND name = ?";

    private static final String DELETE = "DELETE FROM objects WHERE resource = ? AND namespace = ? AND name = ?";

    /** The newest readable format, as SQLite's {@code user_version}. See docs/formats.md. */
    private static final int USER_VERSION = 0;

    /** The unused disk space that the file and its log may keep. */
    private static final long MAX_IDLE_BYTES = 64L << 20;

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    private final Path file;
    private @Nullable Connection connection;
    private boolean closed;

    SqliteJournal(Path file) {
        this.file = file;
    }

    @Override
    public synchronized long load(Found each) throws JournalException {
        try (Statement statement = open().createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT resource, namespace, name, revision, json FROM objects")) {
            while (rows.next()) {
                ObjectKey key = new ObjectKey(rows.getString(1), rows.getString(2), rows.getString(3));
                each.object(key, rows.getLong(4), rows.getBytes(5));
            }
            forgetPast();
            return revision();
        } catch (SQLException e) {
            throw new JournalException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    static void refuseLaterFormat(Statement statement) throws SQLException {
        if (number(statement, "PRAGMA user_version") > USER_VERSION) {
            throw new SQLException("it was written by a later version of StateMesh; start that version");
        }
    }

    private static long number(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getLong(1) : 0;
        }
    }

    /**
     * Deletes replaced versions, since the history starts empty, and vacuums a mostly empty file, which SQLite never
     * does itself. On a full disk, both are postponed to the next start.
     */
    private void forgetPast() {
        try (Statement statement = open().createStatement()) {
            statement.executeUpdate("DELETE FROM past");
            open().commit();
            long freeBytes = number(statement, "PRAGMA freelist_count") * number(statement, "PRAGMA page_size");
            if (freeBytes > Math.max(MAX_IDLE_BYTES, Files.size(file) / 2)) {
                open().commit();
                open().setAutoCommit(true);
                statement.execute("VACUUM");
                open().setAutoCommit(false);
            }
        } catch (SQLException | IOException e) {
            LOG.warn("replaced versions stay in {}: {}", file, e.getMessage());
            disconnect();
        }
    }

    @Override
    public synchronized byte @Nullable [] read(ObjectKey key, long revision) throws JournalException {
        try (PreparedStatement present = open().prepareStatement(
                                "SELECT json FROM objects WHERE resource = ? AND namespace = ? AND name = ? AND revision = ?");
                PreparedStatement past = open().prepareStatement("SELECT json FROM past WHERE revision = ?")) {
            setKey(present, key);
            present.setLong(4, revision);
            past.setLong(1, revision);
            byte[] found = first(present);
            return found == null ? first(past) : found;
        } catch (SQLException e) {
            throw new JournalException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static byte @Nullable [] first(PreparedStatement query) throws SQLException {
        try (ResultSet rows = query.executeQuery()) {
            return rows.next() ? rows.getBytes(1) : null;
        }
    }

    @Override
    public synchronized void append(List<Change> changes, long revision, List<Long> forgotten) throws JournalException {
        try {
            write(open(), changes, revision, forgotten);
        } catch (SQLException e) {
            // A failed commit may still have reached the disk, so check before reporting the failure.
            if (!reached(revision)) {
                throw new JournalException(e.getMessage() == null ? "write failed" : e.getMessage(), e);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }

    private void disconnect() {
        Connection old = connection;
        connection = null;
        if (old != null) {
            try {
                old.close();
            } catch (SQLException e) {
                LOG.warn("cannot close {}: {}", file, e.getMessage());
            }
        }
    }

    private static void write(Connection open, List<Change> changes, long revision, List<Long> forgotten)
            throws SQLException {
        try (PreparedStatement upsert = open.prepareStatement(UPSERT);
                PreparedStatement delete = open.prepareStatement(DELETE);
                PreparedStatement keep = open.prepareStatement(KEEP);
                PreparedStatement keepLast = open.prepareStatement("INSERT INTO past(revision, json) VALUES(?,?)");
                PreparedStatement forget = open.prepareStatement("DELETE FROM past WHERE revision = ?");
                PreparedStatement counter = open.prepareStatement("UPDATE counter SET revision = ?")) {
            for (Change change : changes) {
                StoredObject before = change.previous();
                if (before != null && before.isLarge()) {
                    setKey(keep, before.key());
                    keep.executeUpdate();
                }
                if (change.removed() && change.object().isLarge()) {
                    keepLast.setLong(1, change.revision());
                    keepLast.setBytes(2, change.object().json());
                    keepLast.executeUpdate();
                }
                PreparedStatement statement = change.removed() ? delete : upsert;
                setKey(statement, change.object().key());
                if (!change.removed()) {
                    statement.setLong(4, change.revision());
                    statement.setBytes(5, change.object().json());
                }
                statement.executeUpdate();
            }
            for (long each : forgotten) {
                forget.setLong(1, each);
                forget.executeUpdate();
            }
            counter.setLong(1, revision);
            counter.executeUpdate();
            open.commit();
        }
    }

    private static void setKey(PreparedStatement statement, ObjectKey key) throws SQLException {
        statement.setString(1, key.resource());
        statement.setString(2, key.namespace());
        statement.setString(3, key.name());
    }

    private boolean reached(long revision) {
        disconnect();
        try {
            open();
            return revision() == revision;
        } catch (SQLException e) {
            disconnect();
            return false;
        }
    }

    private long revision() throws SQLException {
        try (Statement statement = open().createStatement()) {
            return number(statement, "SELECT revision FROM counter");
        }
    }

    /** Restricts the file to its owner, because it holds Secrets. SQLite gives its side files the same mode. */
    private void createPrivate() throws SQLException {
        try {
            if (Files.notExists(file)) {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
            } else {
                Files.setPosixFilePermissions(file, OWNER_ONLY);
            }
        } catch (IOException e) {
            throw new SQLException("cannot make " + file + " private: " + e.getMessage(), e);
        }
    }

    private Connection open() throws SQLException {
        Connection have = connection;
        if (have != null) {
            return have;
        }
        if (closed) {
            throw new SQLException("the store is closed");
        }
        createPrivate();
        Connection fresh = DriverManager.getConnection("jdbc:sqlite:" + file);
        try (Statement statement = fresh.createStatement()) {
            refuseLaterFormat(statement);
            statement.execute("PRAGMA journal_mode = WAL");
            statement.execute("PRAGMA journal_size_limit = " + MAX_IDLE_BYTES);
            statement.execute("PRAGMA synchronous = FULL");
            statement.execute("PRAGMA locking_mode = EXCLUSIVE");
            statement.execute(
                    "CREATE TABLE IF NOT EXISTS objects(resource TEXT, namespace TEXT, name TEXT, revision INTEGER,"
                            + " json BLOB, PRIMARY KEY(resource, namespace, name)) WITHOUT ROWID");
            statement.execute("CREATE TABLE IF NOT EXISTS counter(revision INTEGER)");
            statement.execute("CREATE TABLE IF NOT EXISTS past(revision INTEGER PRIMARY KEY, json BLOB)");
            statement.execute("INSERT INTO counter SELECT 0 WHERE NOT EXISTS (SELECT 1 FROM counter)");
        } catch (SQLException e) {
            fresh.close();
            throw e;
        }
        fresh.setAutoCommit(false);
        connection = fresh;
        return fresh;
    }
}
