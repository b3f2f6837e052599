// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.SystemProgram;
import net.statemesh.storage.cluster.LoopbackZone;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.nbd.NbdServer;

/**
 * fio on a volume of three copies, in turns with fio on a plain file of the same disk. Three storage services share that disk, this process and this
 * machine, where a zone has three of each; so "three plain files at once" is measured, too. It wants Debian's fio.
 */
public final class VolumeBenchmark implements Benchmark {
    private static final long SIZE_BYTES = 512L << 20;
    private static final int ROUNDS = Integer.getInteger("statemesh.bench.volumes.rounds", 3);
    private static final int SECONDS = 3;
    private static final int WARMING_SECONDS = 12;
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    private record Load(String name, String pattern, String block, int depth, String unit) {}

    private static final List<Load> LOADS = List.of(
            new Load("synced-depth-32", "randwrite", "4k", 32, "writes/s"),
            new Load("synced-depth-1", "randwrite", "4k", 1, "writes/s"),
            new Load("sequential-write", "write", "1m", 8, "MiB/s"),
            new Load("sequential-read", "read", "1m", 8, "MiB/s"));

    @Override
    public String name() {
        return "volumes";
    }

    @Override
    public void run(Figures out) throws Exception {
        System.setProperty("io.netty.leakDetection.level", "disabled"); // as the product has it
        RATIS.setLevel(Level.SEVERE);
        Path folder = Files.createTempDirectory("statemesh-volumes");
        String key = VolumeKey.generate();
        try (LoopbackZone zone = new LoopbackZone(folder, 3)) {
            zone.create("volume", SIZE_BYTES, 3, key);
            try (NbdServer _ = new NbdServer(folder.resolve("nbd"), zone.attach(1, "volume", key))) {
                List<String> volume = List.of("--ioengine=nbd", "--uri=nbd+unix:///?socket=" + folder.resolve("nbd"));
                for (List<String> target : List.of(volume, files(folder, 3))) {
                    fio(target, "--rw=write", "--bs=1m", "--iodepth=4");
                }
                for (Load load : LOADS) {
                    rate(volume, load, WARMING_SECONDS);
                    VolumeState before = zone.state("volume");
                    compare(out, load, List.of(volume, files(folder, 1), files(folder, 3)));
                    if (before.copies().inStep().size() != 3 || !before.equals(zone.state("volume"))) {
                        throw new IOException("a copy fell out of step, so that " + load.name + " does not count");
                    }
                }
            }
        } finally {
            SystemProgram.of(List.of("rm", "-r", folder.toString())).run();
        }
    }

    private static List<String> files(Path folder, int count) {
        return List.of(
                "--ioengine=libaio", "--direct=1", "--sync=dsync", "--directory=" + folder, "--numjobs=" + count);
    }

    private static void compare(Figures out, Load load, List<List<String>> targets)
            throws IOException, InterruptedException {
        double[][] rates = new double[targets.size()][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < targets.size(); i++) {
                rates[i][round] = rate(targets.get(i), load, SECONDS);
            }
        }
        List<String> names = List.of("volume", "file", "each-of-three-files");
        for (int i = 0; i < targets.size(); i++) {
            out.figure(load.name + "-" + names.get(i), Figures.median(rates[i]), load.unit);
            if (i > 0) {
                out.ratio(
                        load.name + "-volume-to-" + names.get(i), Figures.median(rates[0]) / Figures.median(rates[i]));
            }
        }
    }

    /** Requests a second, of one job. */
    private static double rate(List<String> target, Load load, int seconds) throws IOException, InterruptedException {
        return fio(
                        target,
                        "--rw=" + load.pattern,
                        "--bs=" + load.block,
                        "--iodepth=" + load.depth,
                        "--time_based",
                        "--runtime=" + seconds)
                .path("jobs")
                .valueStream()
                .mapToDouble(job ->
                        job.at("/read/iops").asDouble() + job.at("/write/iops").asDouble())
                .average()
                .orElseThrow();
    }

    private static JsonNode fio(List<String> target, String... load) throws IOException, InterruptedException {
        List<String> command = Stream.of(
                        List.of("fio", "--name=plain", "--output-format=json", "--size=" + SIZE_BYTES),
                        target,
                        List.of(load))
                .flatMap(List::stream)
                .toList();
        SystemProgram.Result result = SystemProgram.of(command).run();
        if (!result.succeeded()) {
            throw new IOException(result.output());
        }
        return new ObjectMapper()
                .readTree(result.output().substring(result.output().indexOf('{')));
    }
}
