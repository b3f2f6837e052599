// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;

/** The CPU time and memory of a zone's processes. A process that has restarted fails the measurement. */
final class Services {
    /** Fields of a process's status in procfs. */
    static final String RESIDENT = "VmRSS:";

    static final String PEAK = "VmHWM:";

    private static final String PKI = "/var/lib/statemesh/zone/pki/";
    private static final String MASTER = "control-components";
    private static final String CONTROLLER_MANAGER = "kube-controller-manager";
    private static final String ETCD = "etcd";
    private static final String ON_NODE = "machine-components";
    private static final List<String> OWN = List.of(MASTER, "ingress", "billing", ON_NODE);
    private static final List<String> UPSTREAM = List.of("kube-apiserver", CONTROLLER_MANAGER, ETCD);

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

    private final Path zoneFolder;

    Services(Path zoneFolder) throws IOException {
        this.zoneFolder = zoneFolder;
        if (!findAll()) {
            throw new IOException("only these services are running: " + processes.keySet());
        }
    }

    /** Looks up the current processes, and returns whether all of them are running. */
    boolean findAll() throws IOException {
        processes.clear();
        for (String name : Stream.concat(OWN.stream(), UPSTREAM.stream()).toList()) {
            String machine = name.equals(ON_NODE) ? SimulatedNodes.REAL_NODE : "control-1";
            Path record =
                    zoneFolder.resolve("nodes/%s/var/lib/statemesh/services/run/%s.json".formatted(machine, name));
            if (Files.exists(record)) {
                ProcessHandle.of(Json.standard()
                                .readTree(record.toFile())
                                .path("pid")
                                .asLong())
                        .ifPresent(process -> processes.put(name, process));
            }
        }
        return processes.size() == OWN.size() + UPSTREAM.size();
    }

    /** Stops the processes that reconcile objects, until {@link #kill}. */
    void suspendControllers() {
        Stream.of(MASTER, CONTROLLER_MANAGER)
                .forEach(name ->
                        NetworkNamespace.script("kill -STOP " + process(name).pid()));
    }

    /** Kills StateMesh's processes and the controller manager. The zone's supervisors start them again. */
    void kill() {
        List<ProcessHandle> killed = Stream.concat(OWN.stream(), Stream.of(CONTROLLER_MANAGER))
                .map(this::process)
                .toList();
        killed.forEach(ProcessHandle::destroyForcibly);
        killed.forEach(process -> process.onExit().join());
    }

    /** @param requests lines in the syntax of {@code etcdctl txn} */
    void etcdTransaction(String requests) {
        ProcessHandle etcd = process(ETCD);
        List<String> command = List.of(
                "nsenter",
                "--target=" + etcd.pid(),
                "--net",
                "--mount",
                Path.of(etcd.info().command().orElseThrow())
                        .resolveSibling("etcdctl")
                        .toString(),
                "--endpoints=https://127.0.0.1:2379",
                "--command-timeout=60s",
                "--dial-timeout=60s",
                "--cacert=" + PKI + "etcd-ca.crt",
                "--cert=" + PKI + "etcd-client.crt",
                "--key=" + PKI + "etcd-client.key",
                "txn");
        try {
            SystemProgram.Result result = SystemProgram.of(command)
                    .limit(Duration.ofMinutes(2))
                    .input("\n" + requests + "\n\n")
                    .run();
            if (!result.succeeded()) {
                throw new IOException("etcdctl failed: " + result.output() + result.errors());
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private ProcessHandle process(String name) {
        return Objects.requireNonNull(processes.get(name), name);
    }

    Path controlNetwork() {
        return Path.of("/proc/" + process(ETCD).pid() + "/ns/net");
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

    Map<String, Long> mebibytes(String field) throws IOException {
        Map<String, Long> sizes = new LinkedHashMap<>();
        for (Map.Entry<String, ProcessHandle> each : processes.entrySet()) {
            String line = Files.readAllLines(Path.of("/proc/" + each.getValue().pid() + "/status")).stream()
                    .filter(candidate -> candidate.startsWith(field))
                    .findFirst()
                    .orElseThrow();
            sizes.put(each.getKey(), Long.parseLong(line.replaceAll("\\D", "")) / 1024);
        }
        return sizes;
    }
}
