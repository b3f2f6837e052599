// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.Json;

/** Runs fio on one target, which its options describe. */
record Fio(List<String> target) {
    static final long SIZE_BYTES = 512L << 20;

    record Load(String name, String pattern, String block, int depth, String unit) {}

    static final List<Load> LOADS = List.of(
            new Load("synced-depth-32", "randwrite", "4k", 32, "writes/s"),
            new Load("synced-depth-1", "randwrite", "4k", 1, "writes/s"),
            new Load("sequential-write", "write", "1m", 8, "MiB/s"),
            new Load("sequential-read", "read", "1m", 8, "MiB/s"));

    /** Uses {@code count} files at once, with direct and synchronous I/O. */
    static Fio files(Path folder, int count) {
        return new Fio(List.of(
                "--ioengine=libaio", "--direct=1", "--sync=dsync", "--directory=" + folder, "--numjobs=" + count));
    }

    void fill() throws IOException, InterruptedException {
        run("--rw=write", "--bs=1m", "--iodepth=4");
    }

    /** Returns the requests per second of one job. */
    double rate(Load load, int seconds) throws IOException, InterruptedException {
        return run(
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

    private JsonNode run(String... load) throws IOException, InterruptedException {
        String output = Commands.run(Stream.of(
                        List.of("fio", "--name=plain", "--output-format=json", "--size=" + SIZE_BYTES),
                        target,
                        List.of(load))
                .flatMap(List::stream)
                .toArray());
        return Json.standard().readTree(output.substring(output.indexOf('{')));
    }
}
