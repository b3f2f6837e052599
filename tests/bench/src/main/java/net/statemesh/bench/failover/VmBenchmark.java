// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.machine.FreePorts;

/** Measures the tiny guest in a zone, and the same kernel and seed in plain QEMU. Both are emulated unless the machine has KVM. */
public final class VmBenchmark implements Benchmark {
    private static final String NAME = "measured";
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int ROUNDS = 3;
    private static final String USER_DATA =
            "#!/bin/sh\ncd /var/www; truncate -s 32M large; cut -d' ' -f1 /proc/uptime >new; mv new uptime\n";

    @Override
    public String name() {
        return "vms";
    }

    @Override
    public void run(Figures out) throws IOException, InterruptedException {
        try (PackagedZone zone = new PackagedZone()) {
            // The scheduler spreads these machines, so the nodes cache the image and start their storage services.
            for (String node : zone.nodes()) {
                zone.product().text("vms", "create", "warm-" + node, "--image=tiny");
            }
            for (String node : zone.nodes()) {
                zone.product().text("vms", "delete", "warm-" + node, "--yes");
            }
            measure(zone.product(), out);
        }
    }

    static void measure(Product product, Figures out) throws IOException, InterruptedException {
        Path userData = Files.writeString(product.home().resolve("user-data"), USER_DATA);
        Instant typed = Instant.now();
        JsonNode status = product.statemesh(
                        "vms", "create", NAME, "--image=tiny", "--port=80", "--user-data=" + userData, "-o", "json")
                .path("status");
        String pod = status.path("pod").asText();
        out.figure("vm-create-to-first-instruction", millisToFirstInstruction(product, pod, typed), "ms");
        compare(
                product,
                "http://" + kubectl(product, "get", "pod", pod, "-o=jsonpath={.status.podIP}"),
                status.path("emulated").asBoolean(),
                out);

        Instant lost = Instant.parse(
                product.statemesh("dev", "node", "kill", status.path("node").asText(), "-o", "json")
                        .path("since")
                        .asText());
        String state = "";
        while (!state.startsWith("Running ") || state.endsWith(pod)) {
            if (Instant.now().isAfter(lost.plus(LIMIT))) {
                throw new IOException("the guest did not move: " + state);
            }
            Thread.sleep(Duration.ofSeconds(3));
            state = kubectl(product, "get", "virtualmachine", NAME, "-o=jsonpath={.status.phase} {.status.pod}");
        }
        out.figure(
                "vm-node-loss-to-first-instruction",
                millisToFirstInstruction(product, state.substring(state.indexOf(' ') + 1), lost),
                "ms");
    }

    private static void compare(Product product, String url, boolean isEmulated, Figures out) throws IOException {
        out.figure("vm-first-boot", curl(product, url + "/uptime"), "s");
        String uuid =
                UUID.nameUUIDFromBytes(("default." + NAME).getBytes(UTF_8)).toString();
        ProcessHandle qemu = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(uuid))
                .findFirst()
                .orElseThrow();
        String runner = Long.toString(qemu.parent().orElseThrow().pid());
        out.figure(
                "vm-runner-memory",
                Double.parseDouble(product.run(new ProcessBuilder("ps", "-o", "rss=", runner))) / 1024,
                "MiB");

        int port = FreePorts.one();
        Process plain = new ProcessBuilder(
                        "sh", "-ec", """
            cp -r %1$s/opt/tiny %1$s/scratch/seed .; truncate -s 256M disk
            exec qemu-system-x86_64 -nodefaults -display none -serial null -machine q35,sata=off,accel=%2$s -cpu max -m 256 -device virtio-rng-pci \
              -kernel tiny/kernel -initrd tiny/initrd -append 'console=ttyS0 quiet no_timer_check cryptomgr.notests' \
              -nic user,model=virtio,restrict=on,hostfwd=tcp:127.0.0.1:%3$d-:80 \
              -drive file=disk,if=virtio,format=raw,cache=none -drive file=fat:seed,if=virtio,format=raw,readonly=on
            """.formatted("/proc/" + qemu.pid() + "/root", isEmulated ? "tcg" : "kvm", port))
                .directory(product.home().toFile())
                .inheritIO()
                .start();
        try {
            String plainUrl = "http://127.0.0.1:" + port;
            out.figure("plain-qemu-first-boot", curl(product, plainUrl + "/uptime"), "s");
            double[] own = new double[ROUNDS];
            double[] peer = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                own[round] = megabitsPerSecond(product, url);
                peer[round] = megabitsPerSecond(product, plainUrl);
            }
            out.figure("vm-throughput", Figures.median(own), "Mbit/s");
            out.figure("plain-qemu-throughput", Figures.median(peer), "Mbit/s");
        } finally {
            plain.destroyForcibly();
        }
    }

    private static double millisToFirstInstruction(Product product, String pod, Instant start) throws IOException {
        String line = kubectl(product, "logs", "--timestamps", pod)
                .lines()
                .filter(each -> each.contains("the guest is running"))
                .findFirst()
                .orElseThrow();
        return Duration.between(start, Instant.parse(line.substring(0, line.indexOf(' '))))
                        .toNanos()
                / 1e6;
    }

    private static double megabitsPerSecond(Product product, String url) throws IOException {
        return curl(product, "-o/dev/null", "-w%{speed_download}", url + "/large") * 8 / 1e6;
    }

    private static double curl(Product product, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "curl", "-fs", "-m60", "--noproxy", "*", "--retry", "100", "--retry-delay", "2", "--retry-all-errors"));
        command.addAll(List.of(arguments));
        return Double.parseDouble(product.run(new ProcessBuilder(command)));
    }

    private static String kubectl(Product product, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("kubectl", "--kubeconfig=" + product.folder().resolve("kubeconfig")));
        command.addAll(List.of(arguments));
        return product.run(new ProcessBuilder(command));
    }
}
