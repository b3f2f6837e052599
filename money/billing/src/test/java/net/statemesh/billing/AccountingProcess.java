// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.escrow.Accounting;
import net.statemesh.billing.escrow.Escrow;
import net.statemesh.billing.escrow.LeavesFolder;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.daemon.Daemon;
import net.statemesh.payments.contract.Pot;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.PostgresServer;

/** The ledger, the accounting and the settler in a process that a test can kill. A file says how many hours of usage exist. */
final class AccountingProcess {
    static final List<String> PROJECTS =
            IntStream.range(0, 50).mapToObj(number -> "p" + number).toList();

    private AccountingProcess() {}

    /** The arguments are the folder, the database's port, the chain's URL and the pot. It runs until its input ends. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        Database database = new Database(
                new PostgresServer(folder.resolve("postgres"), Integer.parseInt(arguments[1]), "billing").url());
        Ledger ledger = Ledger.open(database, TestLedger.ZONE, folder.resolve("absent"), Instant.EPOCH);
        StoredEvidence evidence = new StoredEvidence(ledger);
        AtomicLong completeUntil = new AtomicLong();
        Daemon.start("collector", Set.of(StateMeshException.class), () -> {
            long hours = Long.parseLong(Files.readString(folder.resolve("hours")));
            for (long hour = evidence.lastSequence(TestLedger.NODE.address().toString()); hour < hours; hour++) {
                TestLedger.usage(hour, PROJECTS).forEach(evidence::add);
            }
            completeUntil.set(TestLedger.START + hours * TestLedger.HOUR);
            return Duration.ofMillis(200);
        });
        Accounting.start(
                ledger,
                new ZoneWallet(TestLedger.ZONE_KEY.address().toString(), true),
                new Escrow(
                        arguments[2],
                        TestLedger.ZONE,
                        Optional.of(Pot.parse(arguments[3])),
                        TestLedger.ZONE_KEY,
                        TestLedger.SETTLER),
                new LeavesFolder(folder.resolve("leaves")),
                new Accounting.Usage(
                        completeUntil::get,
                        () -> TestLedger.PRICES,
                        () -> PROJECTS.stream()
                                .map(name -> new Projects.Identity(name, name, "", 0))
                                .toList()),
                () -> Instant.ofEpochSecond(completeUntil.get()));
        System.in.transferTo(OutputStream.nullOutputStream());
    }
}
