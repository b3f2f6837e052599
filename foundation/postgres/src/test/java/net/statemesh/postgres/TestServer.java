// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.machine.FreePorts;

/** A real PostgreSQL server that the tests of one class share, with a pool of connections to it. */
final class TestServer implements AutoCloseable {
    final PostgresServer server;
    final DatabaseUrl url;
    final Database database;

    private Closeable running;

    TestServer(Path home) throws IOException {
        server = new PostgresServer(home, FreePorts.one(), "shop");
        server.initialize();
        url = server.url();
        database = new Database(url);
        running = server.startTemporarily();
    }

    void restart() throws IOException {
        running.close();
        running = server.startTemporarily();
    }

    /** Removes all tables. */
    void clear() {
        execute("drop schema if exists shop cascade; create schema shop");
    }

    void execute(String statement) {
        database.write(sql -> sql.update(statement));
    }

    /** Returns the first column of each row as text. */
    List<String> column(String query) {
        return database.read(sql -> sql.list(query, row -> row.getString(1)));
    }

    List<String> tables() {
        return column("select tablename from pg_tables where schemaname = 'shop'");
    }

    /** Returns the server's URL with a setting for each session. */
    DatabaseUrl urlWith(String setting) {
        return new DatabaseUrl(url.jdbc() + "&options=-c%20" + setting, url.user(), url.password());
    }

    @Override
    public void close() throws IOException {
        database.close();
        running.close();
    }
}
