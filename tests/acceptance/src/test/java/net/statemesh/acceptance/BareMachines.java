// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * New Debian machines with systemd and the StateMesh package, on an isolated LAN. Machine N has the address 192.0.2.N, and all share
 * {@code /srv}. The system property {@code statemesh.binaries} names a folder with the upstream executables, and {@code statemesh.image} a
 * result of {@code machines/machine WORK image}; both are made if they are not given.
 */
final class BareMachines implements AutoCloseable {
    static final String BINARIES = " --binaries /srv/upstream";

    /** One command can restart the services of all machines in turn. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(30);

    private static final String SCRIPT = Path.of(Shell.statemesh())
            .resolveSibling("tests/acceptance/machines/machine")
            .toString();

    private final Path work;
    private final Shell shell = new Shell().limitedTo(COMMAND_LIMIT);
    private final Process lan;
    private final Map<Integer, Process> running = new HashMap<>();

    BareMachines(Path work) throws IOException {
        this(work, System.getProperty("statemesh.binaries"), null);
    }

    /** Returns machines that start with another package and other upstream executables. */
    static BareMachines withPackage(Path work, Path file, String binaries) throws IOException {
        return new BareMachines(work, binaries, file);
    }

    private BareMachines(Path work, @Nullable String binaries, @Nullable Path otherPackage) throws IOException {
        this.work = work;
        String upstream = Files.createDirectories(work.resolve("files"))
                .resolve("upstream")
                .toString();

        shell.run(
                        binaries == null
                                ? List.of(Shell.statemesh(), "host", "download", upstream)
                                : List.of("cp", "-RL", binaries, upstream))
                .succeeded();
        String image = System.getProperty("statemesh.image");
        if (otherPackage != null) {
            shell.run(command("image", otherPackage)).succeeded();
        } else if (image == null) {
            shell.run(command("image")).succeeded();
        } else {
            Files.createSymbolicLink(work.resolve("image"), Path.of(image));
        }
        lan = start("lan");
    }

    /** Returns the folder that all machines have at {@code /srv}. */
    Path files() {
        return work.resolve("files");
    }

    /** Trains the AOT caches of a package once, for all machines that install it later. No machine may run yet. */
    void trainFor(Path file) {
        shell.run(command("train_for", file)).succeeded();
    }

    /** Boots a machine in namespaces. A disk that has not been used before has only the package. */
    void powerOn(int number, String hostName, String disk) throws IOException {
        running.put(number, start("container", number, hostName, disk));
    }

    /** Boots a machine with its own kernel, runs a script on it, and returns the output. The machine keeps running. */
    String runInGuest(int number, String hostName, String script) throws IOException {
        Files.writeString(work.resolve("files/script"), script);
        running.put(number, start("guest", number, hostName));
        return await().atMost(Duration.ofMinutes(40))
                .pollInterval(Duration.ofSeconds(3))
                .until(
                        () -> new String(Files.readAllBytes(work.resolve("guest.log")), StandardCharsets.UTF_8),
                        output -> output.matches("(?s).*exit code \\d+\\s+"));
    }

    /** Cuts the machine's link and kills all its processes at once. */
    void powerOff(int number) throws IOException {
        stop(running.remove(number));
    }

    /** Shuts a machine down with systemd, and boots its disk again. */
    void reboot(int number, String hostName, String disk) throws IOException {
        ProcessHandle machine = ProcessHandle.of(pidOf(number)).orElseThrow();
        run(number, "systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl reboot");
        assertThat(machine.onExit()).succeedsWithin(Duration.ofMinutes(5));
        powerOff(number);
        powerOn(number, hostName, disk);
    }

    /** Installs a package that {@link #buildPackage} has written to {@code /srv}. */
    void install(int number, String version) {
        run(number, "dpkg --force-unsafe-io --install /srv/statemesh_" + version + "_amd64.deb");
    }

    /** @param statemesh the script at the root of a checkout that has been packaged */
    static Path buildPackage(String statemesh, String version, Path folder) {
        String deb = Path.of(statemesh).resolveSibling("product/packages/deb").toString();
        return Path.of(new Shell()
                .run(deb, "--version", version, "--output", folder.toString())
                .succeeded()
                .strip());
    }

    Shell.Result attempt(int number, String script) {
        return shell.run(command(
                "exec",
                number,
                "env",
                "PATH=/usr/sbin:/usr/bin:/srv/upstream",
                "KUBECONFIG=/var/lib/statemesh/zone/kubeconfig",
                "STATEMESH_ZONE_PASSPHRASE=twelve-characters",
                "bash",
                "-ec",
                script));
    }

    String run(int number, String script) {
        return attempt(number, script).succeeded().strip();
    }

    /** Runs a program of the test's own machine in the network namespace of a bare machine. */
    void runBeside(int number, String... command) throws IOException {
        shell.run(Stream.concat(Stream.of("nsenter", "--net", "--target=" + pidOf(number)), Stream.of(command))
                        .toList())
                .succeeded();
    }

    private long pidOf(int number) throws IOException {
        return Long.parseLong(Files.readString(work.resolve(number + ".pid")).strip());
    }

    void refuses(int number, String script, String message) {
        Shell.Result result = attempt(number, script);
        assertThat(result.exitCode()).as(result.all()).isNotZero();
        assertThat(result.err().replaceAll("\\s+", " ")).contains(message);
    }

    void eventually(int number, String script) {
        await(script)
                .atMost(Duration.ofMinutes(8))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(4))
                .untilAsserted(() -> run(number, script));
    }

    private List<String> command(Object... arguments) {
        return Stream.concat(Stream.of(SCRIPT, work), Stream.of(arguments))
                .map(String::valueOf)
                .toList();
    }

    /** The process ends with its standard input, so none outlives the test's JVM. */
    private Process start(Object... arguments) throws IOException {
        Process process = new ProcessBuilder(command(arguments))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(process.inputReader().readLine()).isEmpty();
        return process;
    }

    private static void stop(Process process) throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }

    @Override
    public void close() throws IOException {
        for (int number : List.copyOf(running.keySet())) {
            powerOff(number);
        }
        stop(lan);
        // JUnit would log a warning for each of the thousands of symbolic links on the disks.
        shell.run("rm", "-rf", "--one-file-system", work + "/disks", work + "/image")
                .succeeded();
    }
}
