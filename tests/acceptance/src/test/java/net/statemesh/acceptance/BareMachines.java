// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Machines without systemd on an isolated LAN. Each has its own network, processes, {@code /run} and {@code /var/lib}, and a number from 1 to 9. */
final class BareMachines implements AutoCloseable {
    /** A machine ends with its standard input, so none outlives the test's JVM. */
    private static final String BOOT = """
            set -e
            mount -t tmpfs tmpfs /run
            mount --bind "$0" /var/lib
            hostname "control-$1"
            echo
            exec catatonit -- cat
            """;

    private static final Path PRODUCT =
            Path.of(Shell.statemesh()).toAbsolutePath().resolveSibling("launcher/target/statemesh/bin");

    private final Path root;
    private final Shell shell;
    private final Process lan;
    private final Map<Integer, Process> running = new HashMap<>();

    BareMachines(Path root, Path binaries) throws IOException {
        this.root = root;
        shell = new Shell()
                .with("PATH", PRODUCT + ":" + binaries + ":" + System.getenv("PATH"))
                .with("HOME", "/var/lib/home")
                .with("FILES", root.toString())
                .with("BINARIES", binaries.toString())
                .with("KUBECONFIG", "/var/lib/statemesh/zone/kubeconfig")
                .with("STATEMESH_ZONE_PASSPHRASE", "twelve-characters");
        lan = start("unshare", "--net", "sh", "-c", "ip link add lan up type bridge && echo && exec cat");
    }

    /** Boots machine N with the address 192.0.2.N. A disk that has not been used before is empty. */
    void powerOn(int number, String disk) throws IOException {
        Files.createDirectories(root.resolve(disk).resolve("home"));
        running.put(
                number,
                start(
                        "unshare",
                        "--net",
                        "--mount",
                        "--uts",
                        "--pid",
                        "--mount-proc",
                        "--kill-child",
                        "sh",
                        "-c",
                        BOOT,
                        root.resolve(disk).toString(),
                        Integer.toString(number)));
        shell.run(
                        "nsenter",
                        "--net",
                        "--target=" + lan.pid(),
                        "sh",
                        "-c",
                        "ip link add up master lan type veth peer name eth0 netns "
                                + init(number).pid())
                .succeeded();
        run(
                        number,
                        "ip link set lo up; ip link set eth0 address 02:00:00:00:00:0%d up; ip address add 192.0.2.%d/24 dev eth0"
                                .formatted(number, number))
                .succeeded();
    }

    /** Kills all processes of the machine at once. */
    void powerOff(int number) {
        init(number).destroyForcibly();
        running.remove(number).onExit().join();
    }

    Shell.Result run(int number, String script) {
        return shell.run(
                "nsenter",
                "--net",
                "--mount",
                "--uts",
                "--pid",
                "--target=" + init(number).pid(),
                "sh",
                "-ec",
                script);
    }

    void eventually(int number, String script) {
        await().atMost(Duration.ofMinutes(8))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> run(number, script).succeeded());
    }

    private ProcessHandle init(int number) {
        return Objects.requireNonNull(running.get(number))
                .children()
                .findFirst()
                .orElseThrow();
    }

    private static Process start(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        assertThat(process.inputReader().readLine()).isEmpty();
        return process;
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::powerOff);
        lan.destroy();
    }
}
