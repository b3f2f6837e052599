// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.billing;

import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.billing.escrow.EscrowLedger;
import net.statemesh.billing.escrow.LeavesFolder;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodClose;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.SystemProgram;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.PostgresServer;

/** Closes an hour, from the stored records to the Merkle root, beside PostgreSQL copying the resulting rows by itself. */
public final class BillingBenchmark implements Benchmark {
    private static final int HOUR = 3600;
    private static final int APPLICATIONS_PER_OPERATOR = 100;
    private static final int APPLICATIONS_PER_WALLET = 10;

    @Override
    public String name() {
        return "billing";
    }

    @Override
    public void run(Figures out) throws Exception {
        for (int applications : List.of(25_000, 100_000)) {
            Path folder = Files.createTempDirectory("billing-bench");
            PostgresServer server = new PostgresServer(folder, FreePorts.one(), "billing");
            server.initialize();
            try (Closeable _ = server.startTemporarily();
                    Database database = new Database(server.url())) {
                Ledger ledger = Ledger.open(database, "bench", folder.resolve("absent"), Instant.EPOCH);
                addProjects(ledger, applications / APPLICATIONS_PER_WALLET);
                addUsage(new StoredEvidence(ledger), applications);
                measure(ledger, folder, applications, out);
            } finally {
                SystemProgram.of(List.of("rm", "-rf", folder.toString())).run();
            }
        }
    }

    private static void measure(Ledger ledger, Path folder, int applications, Figures out) {
        Duration cpuBefore = cpu();
        long start = System.nanoTime();
        new PeriodClose(ledger, new ZoneWallet(address(0), false), _ -> Map.of())
                .closeNext(HOUR, new PriceList(Prices.DEFAULT, 250, HOUR));
        Leaves leaves = new Leaves(
                new Pot(1, Address.ZERO, Address.ZERO, Word.ONE),
                new EscrowLedger(ledger, new LeavesFolder(folder), Clock.systemUTC())
                        .totals().stream()
                                .map(each -> new Leaves.Leaf(
                                        each.wallet(),
                                        each.spentMicros() > 0 ? Leaves.Kind.SPENT : Leaves.Kind.EARNED,
                                        each.spentMicros() + each.earnedMicros()))
                                .toList());
        if (leaves.root().equals(Word.ZERO)
                || leaves.sum(Leaves.Kind.EARNED)
                        != applications * Prices.DEFAULT.hourlyMicros(pod(0, 1).size())) {
            throw new IllegalStateException("the hour was not charged in full");
        }
        long closed = System.nanoTime();
        out.figure("close-" + applications, (closed - start) / 1e9, "s");
        out.figure("close-jvm-cpu-" + applications, cpu().minus(cpuBefore).toMillis() / 1e3, "s");
        ledger.write(
                sql -> sql.update("create table copied (like charge including all); insert into copied table charge"));
        out.figure("postgres-copy-" + applications, (System.nanoTime() - closed) / 1e9, "s");
    }

    private static void addProjects(Ledger ledger, int count) {
        List<String> wallets =
                IntStream.range(0, count).mapToObj(BillingBenchmark::wallet).toList();
        Book book = new Book();
        wallets.forEach(wallet -> book.move(Kind.DEPOSITS.of(wallet), Kind.AVAILABLE.of(wallet), 1_000_000));
        ledger.write(sql -> {
            new Projects(sql)
                    .register(
                            wallets.stream()
                                    .map(wallet -> new Projects.Identity(wallet, wallet, "", 0))
                                    .toList(),
                            Instant.EPOCH);
            sql.update("update project set wallet = uid, hourly = 10000");
            new Postings(sql).post("deposits", "deposits", book);
        });
    }

    /** Signatures are checked when records arrive, not when a period closes, so these have none. */
    private static void addUsage(StoredEvidence store, int applications) {
        List<Allocation> pods = IntStream.range(0, applications)
                .mapToObj(number -> pod(number, applications / APPLICATIONS_PER_OPERATOR))
                .toList();
        for (int window = 0; window < HOUR / Evidence.WINDOW_SECONDS; window++) {
            long from = (long) window * Evidence.WINDOW_SECONDS;
            long to = from + Evidence.WINDOW_SECONDS;
            pods.stream()
                    .map(pod -> new Observation(pod, from, to))
                    .gather(Gatherers.windowFixed(Evidence.MAX_ROWS))
                    .forEach(rows -> store.add(Evidence.of(Evidence.MASTER, to, rows)));
            pods.stream()
                    .collect(Collectors.groupingBy(
                            Allocation::nodeKey,
                            Collectors.mapping(pod -> new Claim(pod.id(), from, to, 0, 0, 0), Collectors.toList())))
                    .forEach((node, claims) -> store.add(Evidence.of(node, to, claims)));
        }
    }

    private static Allocation pod(int number, int operators) {
        int node = 1 + number % operators;
        return new Allocation(
                new UUID(0, number).toString(),
                wallet(number / APPLICATIONS_PER_WALLET),
                "app-" + number,
                "pod-" + number,
                "node-" + node,
                address(node),
                new Reservation(250, 256, 0, 0),
                Prices.DEFAULT);
    }

    private static String wallet(int number) {
        return address(1_000_000 + number);
    }

    private static String address(int number) {
        return Address.of(Word.of(number + 1L)).toString();
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
