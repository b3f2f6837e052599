// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.Parts;

/** A control group for CPU and memory, on cgroup v1 or v2. Closing it ends its processes and removes its children. */
final class TestCgroup implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final boolean V2 = Files.exists(ROOT.resolve("cgroup.controllers"));

    private final Path cpu;
    private final Path accounting;
    private final Path memory;
    private final Parts parts = new Parts();

    private TestCgroup(Path cpu, Path accounting, Path memory) throws IOException {
        this.cpu = cpu;
        this.accounting = accounting;
        this.memory = memory;
        if (V2) {
            Files.writeString(cpu.resolveSibling("cgroup.subtree_control"), "+cpu +memory");
        }
        for (Path folder : List.of(cpu, accounting, memory)) {
            Files.createDirectories(folder);
            parts.<AutoCloseable>keep(() -> Files.deleteIfExists(folder));
        }
    }

    static TestCgroup create(String name) throws IOException {
        return new TestCgroup(
                parent("cpu").resolve(name),
                parent("cpuacct").resolve(name),
                parent("memory").resolve(name));
    }

    TestCgroup child(String name) throws IOException {
        return parts.keep(new TestCgroup(cpu.resolve(name), accounting.resolve(name), memory.resolve(name)));
    }

    TestCgroup cpuLimit(long millis) throws IOException {
        return set(cpu.resolve(V2 ? "cpu.max" : "cpu.cfs_quota_us"), millis * 100);
    }

    TestCgroup cpuRequest(long millis) throws IOException {
        return V2 ? set(cpu.resolve("cpu.weight"), millis / 10) : set(cpu.resolve("cpu.shares"), millis);
    }

    TestCgroup memoryLimit(long bytes) throws IOException {
        Path swap = memory.resolve(V2 ? "memory.swap.max" : "memory.swappiness");
        if (Files.exists(swap)) {
            set(swap, 0);
        }
        return set(memory.resolve(V2 ? "memory.max" : "memory.limit_in_bytes"), bytes);
    }

    double cpuSeconds() throws IOException {
        String line = Files.readAllLines(accounting.resolve(V2 ? "cpu.stat" : "cpuacct.usage"))
                .getFirst();
        return Long.parseLong(line.replace("usage_usec ", "")) / (V2 ? 1e6 : 1e9);
    }

    /** Starts a process, which ends after a time limit even if the test is killed. */
    Process start(List<String> command) throws IOException {
        List<String> line = new ArrayList<>(List.of(
                "timeout",
                "1800",
                "sh",
                "-ec",
                "for group in \"$1\" \"$2\" \"$3\"; do echo $$ >\"$group/cgroup.procs\"; done; shift 3; exec \"$@\"",
                "sh",
                cpu.toString(),
                accounting.toString(),
                memory.toString()));
        line.addAll(command);
        Process process = new ProcessBuilder(line)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        parts.<AutoCloseable>keep(() -> stop(process));
        return process;
    }

    static void stop(Process process) throws InterruptedException {
        if (process.isAlive()) {
            List<ProcessHandle> all = process.descendants().toList();
            all.forEach(ProcessHandle::destroyForcibly);
            process.waitFor();
        }
    }

    @Override
    public void close() {
        parts.close();
    }

    private TestCgroup set(Path file, long value) throws IOException {
        Files.writeString(file, Long.toString(value));
        return this;
    }

    /** On cgroup v2, the test's own group cannot have children with controllers, because it has processes. */
    private static Path parent(String controller) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",")).contains(controller))
                .map(fields -> ROOT.resolve(controller + fields[2]))
                .findFirst()
                .orElse(ROOT);
    }
}
