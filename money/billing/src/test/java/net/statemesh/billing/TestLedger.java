// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.FreePorts;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Finding;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.PostgresServer;

/** A ledger on a real PostgreSQL server, and usage records for it. */
final class TestLedger implements AutoCloseable {
    static final String ZONE = "test";
    static final long START = Instant.parse("2026-01-10T00:00:00Z").getEpochSecond();
    static final long HOUR = 3600;
    static final SigningKey ZONE_KEY = key(1);
    static final SigningKey SETTLER = key(2);
    static final SigningKey NODE = key(3);
    static final SigningKey CUSTOMER = key(4);

    /** One vCPU costs 1,000 micro-dollars per hour, of which the zone earns 100. */
    static final PriceList PRICES =
            new PriceList(Prices.DEFAULT.with(Prices.parse("cap", "cpu=0.001 memory=0")), 1000, (int) HOUR);

    final Path folder;
    final PostgresServer server;
    final Database database;
    private Process process;

    TestLedger(Path folder) throws IOException {
        this.folder = folder;
        server = new PostgresServer(folder.resolve("postgres"), FreePorts.one(), "billing");
        server.initialize();
        database = new Database(server.url());
        process = launch();
        awaitServer();
    }

    private static SigningKey key(int number) {
        return SigningKey.of(Word.of(number));
    }

    /** Returns the master's and the node's record of an hour in which each project ran one vCPU. */
    static List<Evidence> usage(long hour, List<String> projects) {
        long from = START + hour * HOUR;
        return List.of(
                Evidence.of(
                        Evidence.MASTER,
                        hour + 1,
                        projects.stream()
                                .map(name -> new Observation(
                                        new Allocation(
                                                name,
                                                name,
                                                "web",
                                                "web-0",
                                                "node-1",
                                                NODE.address().toString(),
                                                new Reservation(1000, 0, 0, 0),
                                                PRICES.cap()),
                                        from,
                                        from + HOUR))
                                .toList()),
                Evidence.signed(
                        NODE,
                        hour + 1,
                        projects.stream()
                                .map(name -> new Claim(name, from, from + HOUR, 0, 0, 0))
                                .toList()));
    }

    /** Returns the master's finding about the node, or about a project's pod on it, for an hour. */
    static Evidence finding(long hour, Finding.Kind kind, String project) {
        Observation pod =
                usage(hour, List.of(project)).getFirst().observations().getFirst();
        return Evidence.of(
                Evidence.MASTER,
                Finding.SEQUENCE,
                List.of(new Observation(kind.mark(pod.allocation()), pod.from(), pod.to())));
    }

    /** Empties the database, and opens it from the dump if that exists. */
    Ledger recreate(Path dump) {
        database.write(sql -> sql.update("drop schema if exists billing cascade; create schema billing"));
        return Ledger.open(database, ZONE, dump, Instant.ofEpochSecond(START));
    }

    /** Ends all processes of the server with SIGKILL, and waits for its recovery. */
    void crash() throws IOException {
        kill();
        process = launch();
        awaitServer();
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(server.command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("postgres.log").toFile()))
                .start();
    }

    /** The server exits while a process of its predecessor is alive, and a supervisor then starts it again. */
    private void awaitServer() {
        await().atMost(Duration.ofMinutes(3))
                .ignoreException(StateMeshException.class)
                .untilAsserted(() -> {
                    process = process.isAlive() ? process : launch();
                    database.requireDurable();
                });
    }

    private void kill() {
        List<ProcessHandle> backends = process.descendants().toList();
        process.destroyForcibly();
        backends.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    @Override
    public void close() {
        database.close();
        process.destroy();
        process.onExit().join();
    }
}
