// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The CPU time and memory of a zone's processes. A process that has restarted fails the measurement. */
final class Services {
    private static final List<String> ON_CONTROL_MACHINE =
            List.of("zone-master", "ingress", "billing", "kube-apiserver", "kube-controller-manager", "etcd");
    private static final List<String> ON_NODE = List.of("network");

    /** The clocks at one moment, or the difference between two moments. */
    record Sample(double wallMillis, Map<String, Double> cpuMillis) {
        Sample since(Sample earlier) {
            Map<String, Double> used = new LinkedHashMap<>(cpuMillis);
            used.replaceAll((name, now) -> now - earlier.cpuMillis.getOrDefault(name, 0.0));
            return new Sample(wallMillis - earlier.wallMillis, used);
        }

        Map<String, Double> shares() {
            Map<String, Double> shares = new LinkedHashMap<>(cpuMillis);
            shares.replaceAll((_, used) -> used / wallMillis);
            return shares;
        }
    }

    private final Map<String, ProcessHandle> processes = new LinkedHashMap<>();

    Services(Path zoneFolder) throws IOException {
        for (String name : ON_CONTROL_MACHINE) {
            processes.put(name, find(zoneFolder, "control-1", name));
        }
        for (String name : ON_NODE) {
            processes.put(name, find(zoneFolder, SimulatedNodes.REAL_NODE, name));
        }
    }

    private static ProcessHandle find(Path zoneFolder, String machine, String name) throws IOException {
        Path record = zoneFolder.resolve("nodes/%s/var/lib/statemesh/services/run/%s.json".formatted(machine, name));
        long pid = new ObjectMapper().readTree(record.toFile()).path("pid").asLong();
        return ProcessHandle.of(pid).orElseThrow(() -> new IOException(name + " is not running"));
    }

    Path controlNetwork() {
        return Path.of("/proc/" + Objects.requireNonNull(processes.get("etcd")).pid() + "/ns/net");
    }

    Sample sample() throws IOException {
        Map<String, Double> times = new LinkedHashMap<>();
        for (Map.Entry<String, ProcessHandle> each : processes.entrySet()) {
            Duration time = each.getValue()
                    .info()
                    .totalCpuDuration()
                    .orElseThrow(() -> new IOException(each.getKey() + " has exited"));
            times.put(each.getKey(), (double) time.toMillis());
        }
        return new Sample(System.nanoTime() / 1e6, times);
    }

    Map<String, Long> residentMebibytes() throws IOException {
        Map<String, Long> sizes = new LinkedHashMap<>();
        for (Map.Entry<String, ProcessHandle> each : processes.entrySet()) {
            String line = Files.readAllLines(Path.of("/proc/" + each.getValue().pid() + "/status")).stream()
                    .filter(candidate -> candidate.startsWith("VmRSS:"))
                    .findFirst()
                    .orElseThrow();
            sizes.put(each.getKey(), Long.parseLong(line.replaceAll("\\D", "")) / 1024);
        }
        return sizes;
    }
}
