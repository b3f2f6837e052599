// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.machine.SystemProgram;
import net.statemesh.machines.image.RunnerImage;

/** The runner with real QEMU, in an empty network namespace. */
record GuestProcess(PodFiles files, Process process, Path log) implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(8);

    private static final int MEMORY_MEBIBYTES = 256;

    static PodFiles podFiles(Path root) throws IOException {
        PodFiles files = new PodFiles(root);
        for (String folder : List.of(RunnerPod.SIZES, RunnerPod.SCRATCH, RunnerPod.DISKS + "/root", "/dev")) {
            Files.createDirectories(files.at(folder));
        }
        Files.writeString(files.at(RunnerPod.SIZES + "/root"), Integer.toString(64 << 20));
        Files.writeString(files.at("/etc/resolv.conf"), "search shop.svc.cluster.local\n");
        return files;
    }

    static RunnerConfig config(VmImage image, VmSpec.Firmware firmware) {
        return new RunnerConfig(
                "shop",
                "demo",
                1,
                MEMORY_MEBIBYTES << 20,
                firmware,
                false,
                image,
                false,
                List.of("root"),
                List.of(PortSpec.tcp(22)),
                List.of());
    }

    static GuestProcess start(PodFiles files, VmSpec.Firmware firmware, String... environment) throws IOException {
        new ObjectMapper()
                .writeValue(files.at(RunnerPod.CONFIG).toFile(), config(new VmImage("tiny", null, null), firmware));
        List<String> command = new ArrayList<>(List.of("unshare", "--net", "env"));
        command.addAll(List.of(environment));
        command.addAll(
                List.of(System.getProperty("java.home") + "/bin/java", "-cp", System.getProperty("java.class.path")));
        command.addAll(RunnerImage.JVM_OPTIONS);
        command.addAll(List.of(Runner.class.getName(), files.root().toString()));
        Path log = Files.createTempFile(files.root(), "runner", ".log");
        return new GuestProcess(
                files,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                log);
    }

    void type(String line) throws IOException {
        try (SocketChannel console = connect(RunnerPod.CONSOLE)) {
            console.write(UTF_8.encode(line + "\n"));
            console.shutdownOutput();
            Channels.newInputStream(console).transferTo(OutputStream.nullOutputStream());
        }
    }

    void awaitConsole(String pattern) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .failFast(() ->
                        assertThat(process.isAlive()).as(Files.readString(log)).isTrue())
                .untilAsserted(() -> {
                    try (InputStream scrollback = Channels.newInputStream(connect(RunnerPod.SCROLLBACK))) {
                        assertThat(new String(scrollback.readAllBytes(), UTF_8)).containsPattern("(?s)" + pattern);
                    }
                });
    }

    void awaitLog(String pattern) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log).content().containsPattern("(?s)" + pattern));
    }

    /** Joins the two namespaces by a veth pair, on which this runner is {@code 198.18.NETWORK.1}. */
    void connectTo(GuestProcess other, int network) throws IOException, InterruptedException {
        await().atMost(LIMIT).until(() -> hasOwnNetwork() && other.hasOwnNetwork());
        SystemProgram.Result result = SystemProgram.of(
                        List.of("sh", "-ec", """
            nsenter -t %1$d -n ip link add v%3$d type veth peer v%3$d netns %2$d
            nsenter -t %1$d -n sh -ec 'ip address add 198.18.%3$d.1/24 dev v%3$d; ip link set v%3$d up'
            nsenter -t %2$d -n sh -ec 'ip address add 198.18.%3$d.2/24 dev v%3$d; ip link set v%3$d up'
            """.formatted(process.pid(), other.process.pid(), network)))
                .run();
        assertThat(result.succeeded()).as(result.output()).isTrue();
    }

    private boolean hasOwnNetwork() throws IOException {
        return !Files.isSameFile(Path.of("/proc/" + process.pid() + "/ns/net"), Path.of("/proc/self/ns/net"));
    }

    /** Reads the memory of a paused guest from QEMU's address space, in which it is the only writable mapping of that size. */
    long memoryChecksum() throws IOException {
        Path qemu =
                Path.of("/proc/" + process.children().findFirst().orElseThrow().pid());
        List<Long> starts = new ArrayList<>();
        for (String line : Files.readAllLines(qemu.resolve("maps"))) {
            String[] fields = line.split("[- ]", 4);
            long start = Long.parseUnsignedLong(fields[0], 16);
            if (fields[2].equals("rw") && (Long.parseUnsignedLong(fields[1], 16) - start) >> 20 == MEMORY_MEBIBYTES) {
                starts.add(start);
            }
        }
        assertThat(starts).hasSize(1);
        CRC32C checksum = new CRC32C();
        try (RandomAccessFile memory = new RandomAccessFile(qemu.resolve("mem").toFile(), "r")) {
            memory.seek(starts.getFirst());
            byte[] mebibyte = new byte[1 << 20];
            for (int i = 0; i < MEMORY_MEBIBYTES; i++) {
                memory.readFully(mebibyte);
                checksum.update(mebibyte);
            }
        }
        return checksum.getValue();
    }

    int exitCode() throws InterruptedException {
        assertThat(process.waitFor(LIMIT)).isTrue();
        return process.exitValue();
    }

    private SocketChannel connect(String socket) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(files.at(socket)));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
