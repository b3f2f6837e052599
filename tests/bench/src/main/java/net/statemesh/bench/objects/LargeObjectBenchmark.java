// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.objects;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.volumes.Commands;
import net.statemesh.machine.Parts;
import net.statemesh.storage.cluster.LoopbackZone;
import net.statemesh.storage.head.VolumeKey;

/**
 * A large object on a mounted volume with three replicas, in turns with {@code dd} on a file of the same volume. Writes are synced, and
 * reads begin with an empty page cache. It needs root.
 */
public final class LargeObjectBenchmark implements Benchmark {
    private static final int MEBIBYTES = Integer.getInteger("statemesh.bench.objects.mebibytes", 512);
    private static final int ROUNDS = Integer.getInteger("statemesh.bench.objects.rounds", 3);
    private static final long SIZE_BYTES = (long) MEBIBYTES << 20;
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    @Override
    public String name() {
        return "objects-large";
    }

    @Override
    public void run(Figures out) throws Exception {
        System.setProperty("io.netty.leakDetection.level", "disabled");
        RATIS.setLevel(Level.SEVERE);
        try (Parts parts = new Parts()) {
            Path mount = mountVolume(parts);
            Path file = mount.resolve("file");
            StoreProcess store = parts.keep(StoreProcess.statemesh(mount.resolve("objects")));
            out.figure("memory-at-start", store.memoryMebibytes("VmRSS"), "MiB");
            double[][] rates = new double[4][ROUNDS];
            // The first round warms up, and the second overwrites its results.
            for (int round = -1; round < ROUNDS; round++) {
                int slot = Math.max(round, 0);
                rates[0][slot] = rate(() -> transfer(store, "PUT", SIZE_BYTES));
                Files.deleteIfExists(file);
                rates[1][slot] = rate(() -> Commands.run(
                        "dd", "if=/dev/zero", "of=" + file, "bs=1M", "count=" + MEBIBYTES, "conv=fdatasync"));
                Commands.run(
                        "find",
                        mount,
                        "-type",
                        "f",
                        "-size",
                        "+64M",
                        "-exec",
                        "dd",
                        "if={}",
                        "iflag=nocache",
                        "count=0",
                        ";");
                rates[2][slot] = rate(() -> transfer(store, "GET", 0));
                rates[3][slot] = rate(() -> Commands.run("dd", "if=" + file, "of=/dev/null", "bs=1M"));
            }
            report(out, "write", rates[0], rates[1]);
            report(out, "read", rates[2], rates[3]);
            out.figure("peak-memory", store.memoryMebibytes("VmHWM"), "MiB");
        }
        out.figure("load-average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(), "tasks");
    }

    private static Path mountVolume(Parts parts) throws Exception {
        Path folder = Files.createTempDirectory("statemesh-objects");
        parts.keep(() -> Commands.run("rm", "-r", "--one-file-system", folder));
        String key = VolumeKey.generate();
        LoopbackZone zone = parts.keep(new LoopbackZone(folder, 3));
        zone.create("volume", 4 * SIZE_BYTES, 3, key);
        Path mount = folder.resolve("mounted");
        zone.stage(1, "volume", key, mount);
        parts.keep(() -> zone.unstage(1, "volume", mount));
        return mount;
    }

    private static long transfer(StoreProcess store, String method, long bodyBytes) throws IOException {
        try (S3Socket socket = new S3Socket(store.port())) {
            return socket.send(S3Socket.sign(store.port(), method, "/large", bodyBytes), bodyBytes);
        }
    }

    private static double rate(Callable<?> transfer) throws Exception {
        long start = System.nanoTime();
        transfer.call();
        return MEBIBYTES * 1e9 / (System.nanoTime() - start);
    }

    private static void report(Figures out, String name, double[] object, double[] file) {
        out.figure(name + "-object", Figures.median(object), "MiB/s");
        out.figure(name + "-file", Figures.median(file), "MiB/s");
        out.ratio(name + "-object-to-file", Figures.median(object) / Figures.median(file));
    }
}
