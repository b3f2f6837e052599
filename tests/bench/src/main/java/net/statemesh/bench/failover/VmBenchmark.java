// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * Measures the tiny guest in a zone, and the same kernel and seed in plain QEMU. Both are emulated unless the machine has KVM. Each sample is
 * printed when it is taken, and the medians follow at the end.
 */
public final class VmBenchmark implements Benchmark {
    private static final int ROUNDS = 3;

    private record Series(String name, String unit) {}

    private final Map<Series, List<Double>> samples = new LinkedHashMap<>();

    @Override
    public String name() {
        return "vms";
    }

    @Override
    public void run(Figures out) throws IOException, InterruptedException {
        try (PackagedZone zone = new PackagedZone("--bare", "--validators=0")) {
            measure(zone.product(), zone.nodes(), out);
        }
    }

    void measure(Product product, List<String> nodes, Figures out) throws IOException, InterruptedException {
        // This machine visits every node, so that each one caches the image and has mounted a volume.
        MeasuredVm machine = MeasuredVm.create(product, "moving");
        machine.awaitBoot();
        for (int round = 0; round < nodes.size() - 1; round++) {
            machine.migrate();
        }
        for (String node : nodes) {
            product.text("node", "uncordon", node);
        }
        for (int round = 0; round < ROUNDS; round++) {
            String node = machine.migrate();
            record(out, "vm-migration-pause", machine.pauseMillis(), "ms");
            product.text("node", "uncordon", node);
        }

        for (int round = 0; round < ROUNDS; round++) {
            createAndCompare(product, "round-" + round, out);
        }

        for (int round = 0; round < ROUNDS; round++) {
            String node = machine.node();
            String pod = machine.pod();
            Instant lost = Instant.parse(product.statemesh("dev", "node", "kill", node, "-o", "json")
                    .path("since")
                    .asText());
            machine.awaitOtherPod(pod);
            record(out, "vm-node-loss-to-first-instruction", machine.millisToFirstInstruction(lost), "ms");
            product.text("dev", "node", "start", node);
            machine.awaitBoot();
            machine.awaitHealthyVolume();
        }
        samples.forEach((series, values) -> out.figure(
                series.name + "-median",
                Figures.median(values.stream().mapToDouble(value -> value).toArray()),
                series.unit));
    }

    private void createAndCompare(Product product, String name, Figures out) throws IOException, InterruptedException {
        Instant typed = Instant.now();
        MeasuredVm machine = MeasuredVm.create(product, name);
        record(out, "vm-create-to-first-instruction", machine.millisToFirstInstruction(typed), "ms");
        record(out, "vm-first-boot", machine.awaitBoot(), "s");
        record(out, "vm-memory-beside-qemu", machine.mebibytesBesideQemu(), "MiB");
        try (PlainQemu plain = PlainQemu.like(machine)) {
            record(out, "plain-qemu-first-boot", plain.server().bootSeconds(), "s");
            record(out, "vm-throughput", machine.server().megabitsPerSecond(), "Mbit/s");
            record(out, "plain-qemu-throughput", plain.server().megabitsPerSecond(), "Mbit/s");
        }
        product.text("vms", "delete", name, "--yes");
    }

    private void record(Figures out, String name, double value, String unit) {
        samples.computeIfAbsent(new Series(name, unit), _ -> new ArrayList<>()).add(value);
        out.figure(name, value, unit);
    }
}
