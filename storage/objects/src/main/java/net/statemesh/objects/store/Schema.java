// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** The tables of {@code objects.db}. SQLite's {@code user_version} holds the version of the format. */
final class Schema {
    static final int VERSION = 2;

    /** Selects the current versions with a {@code public-read} ACL. A query must repeat it exactly to use the index. */
    static final String IS_PUBLIC = "replaced = 0 AND json_extract(CAST(attributes AS TEXT), '$.publicRead')";

    /** Format 2 also has documents and attributes that earlier releases cannot read. */
    private static final String TO_FORMAT_2 = "CREATE INDEX public ON versions (bucket) WHERE " + IS_PUBLIC + ";";

    private static final String TABLES = """
            CREATE TABLE declaration (id INTEGER PRIMARY KEY CHECK (id = 1), document BLOB NOT NULL);

            CREATE TABLE buckets (
              id INTEGER PRIMARY KEY AUTOINCREMENT, uid TEXT NOT NULL UNIQUE, name TEXT NOT NULL, created INTEGER NOT NULL,
              declared INTEGER NOT NULL, state TEXT NOT NULL DEFAULT 'ACTIVE', versioning TEXT NOT NULL DEFAULT 'UNVERSIONED',
              object_lock INTEGER NOT NULL DEFAULT 0, public_read INTEGER NOT NULL DEFAULT 0,
              quota_bytes INTEGER NOT NULL DEFAULT 0, quota_objects INTEGER NOT NULL DEFAULT 0,
              bytes INTEGER NOT NULL DEFAULT 0, objects INTEGER NOT NULL DEFAULT 0);

            CREATE TABLE documents (bucket INTEGER NOT NULL, kind TEXT NOT NULL, document BLOB NOT NULL, PRIMARY KEY (bucket, kind));

            -- A newer version has a lower position. The latest has replaced = 0, and a delete marker has content = 0.
            CREATE TABLE versions (
              bucket INTEGER NOT NULL, key BLOB NOT NULL, position INTEGER NOT NULL, is_null INTEGER NOT NULL, replaced INTEGER NOT NULL,
              content INTEGER NOT NULL, size INTEGER NOT NULL, etag TEXT NOT NULL, modified INTEGER NOT NULL,
              lock_mode TEXT NOT NULL, lock_until INTEGER NOT NULL, legal_hold TEXT NOT NULL, attributes BLOB NOT NULL,
              PRIMARY KEY (bucket, key, position)) WITHOUT ROWID;
            CREATE INDEX live ON versions (bucket, key, position) WHERE replaced = 0 AND content != 0;

            -- The position of an upload is the number of its content.
            CREATE TABLE uploads (
              bucket INTEGER NOT NULL, key BLOB NOT NULL, position INTEGER NOT NULL, initiated INTEGER NOT NULL, settings BLOB NOT NULL,
              PRIMARY KEY (bucket, key, position)) WITHOUT ROWID;

            -- The ID is content * 16384 + part number. The bytes are in a data file, or in data if file = 0.
            CREATE TABLE segments (
              id INTEGER PRIMARY KEY, start INTEGER NOT NULL, size INTEGER NOT NULL, file INTEGER NOT NULL,
              etag TEXT NOT NULL, checksum TEXT, modified INTEGER NOT NULL, data BLOB);
            CREATE INDEX files ON segments (file) WHERE file != 0;
            """;

    private Schema() {}

    /**
     * Creates the tables in a new database. It refuses if data files exist, because the sweep would then erase them.
     */
    static void prepare(Sql sql, Path file, boolean hasDataFiles) throws SQLException, IOException {
        long version = sql.number("PRAGMA user_version");
        if (version == 0 && hasDataFiles) {
            throw new IOException(
                    file
                            + " is missing or empty, but the folder has data files. Restore the volume from a snapshot or backup.");
        }
        if (version == 0) {
            sql.script("PRAGMA auto_vacuum = INCREMENTAL");
            upgrade(sql, TABLES + TO_FORMAT_2);
        } else if (version == 1) {
            upgrade(sql, TO_FORMAT_2);
        } else if (version != VERSION) {
            throw new IOException(file + " has format " + version + ", but this release reads format " + VERSION
                    + ". Run a newer release.");
        }
        sql.script("PRAGMA journal_mode = WAL");
    }

    private static void upgrade(Sql sql, String statements) throws SQLException {
        sql.script("BEGIN;" + statements + "PRAGMA user_version = " + VERSION + "; COMMIT");
    }
}
