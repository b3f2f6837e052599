// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.files;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.Pack;
import net.statemesh.files.store.S3Store;
import net.statemesh.machine.Parts;
import net.statemesh.objects.ObjectServer;

/** Creates, lists, writes, reads and stats files on StateMesh and on s3fs, over one S3 server. It needs root and s3fs. */
public final class FilesBenchmark implements Benchmark {
    private static final int ROUNDS = 3;
    private static final int WRITERS = 8;
    private static final int STATS = 20_000;
    private static final int SMALL_BYTES = 4096;
    private static final int OBJECTS = 32;
    private static final double LARGE_MIB = (double) OBJECTS * Pack.TARGET_BYTES / (1 << 20);
    private static final Duration CREATE_TIME = Duration.ofSeconds(2);

    private interface Work {
        void run(int index) throws IOException;
    }

    private final byte[] noise = new byte[Pack.TARGET_BYTES];
    private final Map<String, double[]> results = new LinkedHashMap<>();

    @Override
    public String name() {
        return "files";
    }

    @Override
    public void run(Figures out) throws Exception {
        new Random(1).nextBytes(noise);
        try (Parts parts = new Parts()) {
            Path folder = Files.createTempDirectory("statemesh-files");
            parts.keep(() -> Mounts.run("rm", "-r", "--one-file-system", folder.toString()));
            int storePort = parts.keep(ObjectServer.startLocal(
                            Files.createDirectory(folder.resolve("store")),
                            Mounts.KEYS.accessKey(),
                            Mounts.KEYS.secretKey(),
                            Mounts.BUCKET))
                    .address()
                    .getPort();
            DistantLink link = parts.keep(new DistantLink(storePort));
            ObjectStore store = parts.keep(new S3Store(Mounts.access(link.port(), "plain")));
            List<Mounts> systems =
                    List.of(Mounts.statemesh(folder, link.port(), parts), Mounts.s3fs(folder, link.port(), parts));

            for (String distance : List.of("near", "distant")) {
                link.setDistant(distance.equals("distant"));
                // The first round warms the JVMs up, and the next one overwrites its results.
                for (int round = distance.equals("near") ? -1 : 0; round < ROUNDS; round++) {
                    measureStore(store, distance + round, Math.max(0, round));
                    for (Mounts system : systems) {
                        measure(system, system.name() + "-" + distance + round, Math.max(0, round));
                    }
                }
                report(out, "files-" + distance + "-");
            }
        }
    }

    private void measureStore(ObjectStore store, String prefix, int round) throws Exception {
        note("write-store", round, LARGE_MIB / seconds(WRITERS, OBJECTS, i -> store.put(prefix + "/" + i, noise)));
        note(
                "read-store",
                round,
                LARGE_MIB
                        / seconds(WRITERS, OBJECTS, i -> {
                            var _ = store.get(prefix + "/" + i, noise.length).orElseThrow();
                        }));
    }

    private void measure(Mounts system, String directory, int round) throws Exception {
        Path written = Files.createDirectory(system.writer().resolve(directory));
        Path read = system.reader().resolve(directory);
        AtomicInteger created = new AtomicInteger();
        note("create-" + system.name(), round, createRate(written, 1, created));
        note("create-parallel-" + system.name(), round, createRate(written, WRITERS, created));
        note("list-" + system.name(), round, created.get() / seconds(1, 1, _ -> list(read, created.get())));
        note("stat-" + system.name(), round, seconds(1, STATS, _ -> Files.size(read.resolve("1"))) * 1e6 / STATS);
        Path large = written.resolveSibling(directory + ".large");
        note("write-" + system.name(), round, LARGE_MIB / seconds(1, 1, _ -> writeLarge(large)));
        note(
                "read-" + system.name(),
                round,
                LARGE_MIB / seconds(1, 1, _ -> readLarge(read.resolveSibling(directory + ".large"))));
    }

    private double createRate(Path directory, int threads, AtomicInteger created) throws Exception {
        byte[] content = Arrays.copyOf(noise, SMALL_BYTES);
        int before = created.get();
        long end = System.nanoTime() + CREATE_TIME.toNanos();
        double seconds = seconds(threads, threads, _ -> {
            while (System.nanoTime() - end < 0) {
                Files.write(directory.resolve(Integer.toString(created.incrementAndGet())), content);
            }
        });
        return (created.get() - before) / seconds;
    }

    /** Does what {@code ls -l} does. */
    private static void list(Path directory, int expected) throws IOException {
        long bytes = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                bytes += Files.size(file);
            }
        }
        if (bytes != (long) expected * SMALL_BYTES) {
            throw new IOException(directory + " lists " + bytes + " bytes for " + expected + " files");
        }
    }

    private void writeLarge(Path file) throws IOException {
        ByteBuffer data = ByteBuffer.allocateDirect(noise.length).put(noise);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int i = 0; i < OBJECTS; i++) {
                for (data.clear(); data.hasRemaining(); ) {
                    channel.write(data);
                }
            }
        }
    }

    private void readLarge(Path file) throws IOException {
        ByteBuffer data = ByteBuffer.allocateDirect(1 << 20);
        long total = 0;
        try (FileChannel channel = FileChannel.open(file)) {
            for (int length; (length = channel.read(data.clear())) > 0; ) {
                total += length;
            }
        }
        if (total != (long) OBJECTS * noise.length) {
            throw new IOException(file + " has " + total + " bytes");
        }
    }

    private static double seconds(int threads, int count, Work work) throws Exception {
        List<Callable<Boolean>> shares = IntStream.range(0, threads)
                .<Callable<Boolean>>mapToObj(first -> () -> {
                    for (int i = first; i < count; i += threads) {
                        work.run(i);
                    }
                    return true;
                })
                .toList();
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            long start = System.nanoTime();
            for (Future<Boolean> share : pool.invokeAll(shares)) {
                share.get();
            }
            return (System.nanoTime() - start) / 1e9;
        }
    }

    private void note(String name, int round, double value) {
        results.computeIfAbsent(name, _ -> new double[ROUNDS])[round] = value;
    }

    private void report(Figures out, String prefix) {
        results.forEach((name, values) -> out.figure(prefix + name, Figures.median(values), unit(name)));
        for (String name : List.of("create", "create-parallel", "list")) {
            out.ratio(prefix + name + "-to-s3fs", median(name + "-statemesh") / median(name + "-s3fs"));
        }
        for (String name : List.of("write", "read")) {
            out.ratio(prefix + name + "-to-store", median(name + "-statemesh") / median(name + "-store"));
        }
    }

    private double median(String name) {
        return Figures.median(requireNonNull(results.get(name)));
    }

    private static String unit(String name) {
        return switch (name.substring(0, name.indexOf('-'))) {
            case "write", "read" -> "MiB/s";
            case "stat" -> "us";
            default -> "files/s";
        };
    }
}
