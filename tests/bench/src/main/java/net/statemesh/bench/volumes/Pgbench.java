// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.machine.FreePorts;
import net.statemesh.postgres.PostgresServer;

/** A PostgreSQL server in a folder, with synchronous commits and pgbench's tables. */
final class Pgbench implements AutoCloseable {
    private static final Pattern RATE = Pattern.compile("tps = ([0-9.]+)");
    private static final int SCALE = 8;

    private final PostgresServer server;
    private final Closeable running;

    Pgbench(Path folder) throws IOException {
        server = new PostgresServer(Files.createDirectories(folder), FreePorts.one(), "bench");
        server.initialize();
        running = server.startTemporarily();
    }

    void fill() throws IOException, InterruptedException {
        run("--initialize --quiet --scale=" + SCALE);
    }

    /** Returns the transactions per second of the default TPC-B-like script. */
    double rate(int clients, int seconds) throws IOException, InterruptedException {
        String output = run("--no-vacuum --protocol=prepared --client=" + clients + " --time=" + seconds);
        Matcher rate = RATE.matcher(output);
        if (!rate.find()) {
            throw new IOException("pgbench printed no rate: " + output);
        }
        return Double.parseDouble(rate.group(1));
    }

    private String run(String options) throws IOException, InterruptedException {
        return Commands.run(
                "sh",
                "-c",
                "PGPASSWORD=$(cat \"$0\") exec pgbench -h 127.0.0.1 -p $1 -U bench $2 bench",
                server.passwordFile(),
                server.port(),
                options);
    }

    @Override
    public void close() throws IOException {
        running.close();
    }
}
