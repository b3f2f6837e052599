// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.objects;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.volumes.Commands;
import net.statemesh.machine.Parts;

/** Small objects beside SeaweedFS and Garage, the cost of a listing at a million keys, and idle memory. It needs {@code weed} and {@code garage} on the PATH. */
public final class ObjectBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("statemesh.bench.objects.rounds", 3);
    private static final int REQUESTS = Integer.getInteger("statemesh.bench.objects.requests", 2000);
    private static final int CONNECTIONS = 16;
    /** Garage keeps the first size in its database, and the second in files. */
    private static final List<Integer> KIBIBYTES = List.of(1, 16);
    /** Only our server has a JIT compiler to warm up. */
    private static final int WARMING_ROUNDS = 10;

    /** One pass of reads can take as little as a tenth of a second, which mostly shows the start of the connections. */
    private static final Duration MIN_READ_TIME = Duration.ofSeconds(1);

    private static final Duration IDLE_TIME = Duration.ofSeconds(10);
    private static final int PAGE_KEYS = 1000;
    private static final int PAGE_ROUNDS = 300;

    private record Round(double perSecond, double cpuMicros) {}

    @Override
    public String name() {
        return "objects";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (Parts parts = new Parts()) {
            Path folder = Files.createTempDirectory("statemesh-objects");
            parts.keep(() -> Commands.run("rm", "-r", "--one-file-system", folder));
            smallObjects(out, folder);
            listings(out, folder);
        }
        out.figure("load-average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(), "tasks");
    }

    private static void smallObjects(Figures out, Path folder) throws Exception {
        try (StoreProcess ours = StoreProcess.statemesh(folder.resolve("statemesh"));
                StoreProcess seaweedFs = StoreProcess.seaweedFs(folder.resolve("seaweedfs"));
                StoreProcess garage = StoreProcess.garage(folder.resolve("garage"))) {
            List<StoreProcess> stores = List.of(ours, seaweedFs, garage);
            idleMemory(out, "idle-memory-", stores);
            for (int round = 0; round < WARMING_ROUNDS; round++) {
                for (StoreProcess store : round == 0 ? stores : List.of(ours)) {
                    measure(store, "PUT", "warming-" + round, KIBIBYTES.get(round % 2));
                    measure(store, "GET", "warming-" + round, KIBIBYTES.get(round % 2));
                }
            }
            for (int kibibytes : KIBIBYTES) {
                compare(out, stores, "PUT", kibibytes);
                compare(out, stores, "GET", kibibytes);
            }
            idleMemory(out, "idle-memory-after-load-", stores);
        }
    }

    private static void idleMemory(Figures out, String name, List<StoreProcess> stores) throws Exception {
        Thread.sleep(IDLE_TIME);
        for (StoreProcess store : stores) {
            out.figure(name + store.name(), store.memoryMebibytes("VmRSS"), "MiB");
        }
    }

    private static void compare(Figures out, List<StoreProcess> stores, String method, int kibibytes) throws Exception {
        double[][] rates = new double[stores.size()][ROUNDS];
        double[][] costs = new double[stores.size()][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < stores.size(); i++) {
                Round result = measure(stores.get(i), method, kibibytes + "-" + round, kibibytes);
                rates[i][round] = result.perSecond;
                costs[i][round] = result.cpuMicros;
            }
        }
        String name = method.toLowerCase(Locale.ROOT) + "-" + kibibytes + "k-";
        for (int i = 0; i < stores.size(); i++) {
            out.rounds(name + stores.get(i).name(), rates[i], "requests/s");
            out.figure(name + "cpu-" + stores.get(i).name(), Figures.median(costs[i]), "us");
        }
        out.ratio(
                name + "to-faster-peer",
                Figures.median(rates[0]) / Math.max(Figures.median(rates[1]), Figures.median(rates[2])));
    }

    /** Writes each key below a prefix once, or reads them all for at least {@link #MIN_READ_TIME}. The keys are scattered, as hashes would be. */
    private static Round measure(StoreProcess store, String method, String prefix, int kibibytes) throws Exception {
        int size = kibibytes << 10;
        boolean writes = method.equals("PUT");
        List<byte[]> requests = new Random(1)
                .longs(REQUESTS)
                .mapToObj(key -> S3Socket.sign(
                        store.port(), method, "/" + prefix + "/" + Long.toHexString(key), writes ? size : 0))
                .toList();
        AtomicInteger next = new AtomicInteger();
        try (Parts sockets = new Parts();
                ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            List<S3Socket> connections = new ArrayList<>();
            while (connections.size() < CONNECTIONS) {
                connections.add(sockets.keep(new S3Socket(store.port())));
            }
            Duration cpu = store.cpu();
            long start = System.nanoTime();
            long minNanos = writes ? 0 : MIN_READ_TIME.toNanos();
            List<Callable<Integer>> clients = new ArrayList<>();
            for (S3Socket socket : connections) {
                clients.add(() -> {
                    int sent = 0;
                    for (int i = next.getAndIncrement();
                            i < REQUESTS || System.nanoTime() - start < minNanos;
                            i = next.getAndIncrement()) {
                        if (socket.send(requests.get(i % REQUESTS), writes ? size : 0) != size && !writes) {
                            throw new IOException(store.name() + " returned an object of another size.");
                        }
                        sent++;
                    }
                    return sent;
                });
            }
            int total = 0;
            for (Future<Integer> client : threads.invokeAll(clients)) {
                total += client.get();
            }
            return new Round(
                    total * 1e9 / (System.nanoTime() - start),
                    store.cpu().minus(cpu).toNanos() / 1e3 / total);
        }
    }

    /** Reads full pages at random places in a bucket of two thousand keys and in one of a million, in turns. */
    private static void listings(Figures out, Path folder) throws Exception {
        int[] sizes = {2 * PAGE_KEYS, 1_000_000};
        double[][] millis = new double[sizes.length][PAGE_ROUNDS];
        try (StoreProcess few = filled(folder.resolve("few"), sizes[0]);
                StoreProcess many = filled(folder.resolve("many"), sizes[1]);
                S3Socket toFew = new S3Socket(few.port());
                S3Socket toMany = new S3Socket(many.port())) {
            Random random = new Random(1);
            for (int round = -PAGE_ROUNDS; round < PAGE_ROUNDS; round++) {
                for (int i = 0; i < sizes.length; i++) {
                    String query = String.format(
                            Locale.ROOT, "?list-type=2&start-after=key-%07d", random.nextInt(sizes[i] - PAGE_KEYS));
                    byte[] request = S3Socket.sign((i == 0 ? few : many).port(), "GET", query, 0);
                    long start = System.nanoTime();
                    if ((i == 0 ? toFew : toMany).send(request, 0) < 100 * PAGE_KEYS) {
                        throw new IOException("A page is not full.");
                    }
                    millis[i][Math.max(round, 0)] = (System.nanoTime() - start) / 1e6;
                }
            }
        }
        out.figure("page-at-2000-keys", Figures.median(millis[0]), "ms");
        out.figure("page-at-1000000-keys", Figures.median(millis[1]), "ms");
        out.ratio("page-at-1000000-to-2000-keys", Figures.median(millis[1]) / Figures.median(millis[0]));
    }

    /** Duplicates the row of one object in the database, because a million uploads would take minutes. */
    private static StoreProcess filled(Path folder, int keys) throws Exception {
        StoreProcess.statemesh(folder).close();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("data/objects.db"));
                Statement statement = database.createStatement()) {
            statement.executeUpdate(
                    "WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < " + keys + ")"
                            + " INSERT INTO versions SELECT bucket, CAST(printf('key-%07d', n) AS BLOB), position, is_null, replaced, content, size, etag, modified,"
                            + " lock_mode, lock_until, legal_hold, attributes FROM versions, numbers");
        }
        return StoreProcess.statemesh(folder);
    }
}
