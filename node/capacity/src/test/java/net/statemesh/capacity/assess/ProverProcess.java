// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.capacity.proof.ProverPod;
import net.statemesh.capacity.proof.Target;
import net.statemesh.machine.Parts;
import net.statemesh.machine.Sha256;
import net.statemesh.machine.SystemProgram;
import net.statemesh.vdf.Backend;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Runs the command of the prover's pod in a cgroup and a network namespace, with only the libraries of its image. */
final class ProverProcess implements AutoCloseable {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final int number = NUMBERS.incrementAndGet();
    private final String name = "smp" + ProcessHandle.current().pid() + "-" + number;
    private final String subnet = "198.18." + number + ".";
    private final String token = ProverPod.newToken();
    private final Parts parts = new Parts();
    private final List<String> command =
            new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + name, "env", "MALLOC_ARENA_MAX=2"));
    private final TestCgroup pod;
    private Process process;

    ProverProcess(TestCgroup node, Capacity largest, long coreSpeed, Path scratch) throws IOException {
        pod = node.child(name)
                .cpuRequest(ProverPod.MIN_CPU_MILLIS)
                .memoryLimit(ProverPod.memoryBytes(largest, coreSpeed));
        Container container = ProverPod.spec("image", token, largest, coreSpeed)
                .getContainers()
                .getFirst();
        container.getEnv().forEach(variable -> command.add(variable.getName() + "=" + variable.getValue()));
        // The image's runtime has no class data archive.
        command.addAll(
                List.of(System.getProperty("java.home") + "/bin/java", "-Xshare:off", "-Djava.io.tmpdir=" + scratch));
        container.getCommand().stream().skip(1).forEach(command::add);
        command.set(
                command.indexOf("-cp") + 1,
                Stream.of(ProverPod.class, Sha256.class, Backend.class, Argon2Parameters.class)
                        .map(type -> type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .getPath())
                        .collect(Collectors.joining(":")));
    }

    /** A distant prover has 40 ms of delay and 1% of loss in each direction. */
    ProverProcess connect(boolean distant) throws Exception {
        ip("netns add " + name);
        parts.<AutoCloseable>keep(() -> ip("netns delete " + name));
        String peer = name + "w";
        ip(distant ? "tuntap add " + name + " mode tap" : "link add " + name + " type veth peer name " + peer);
        parts.<AutoCloseable>keep(() -> ip("link delete " + name));
        if (distant) {
            ip("tuntap add " + peer + " mode tap");
            startSlowLine(peer);
        }
        ip("link set " + peer + " netns " + name + " name wan");
        ip("address add " + subnet + "1/30 dev " + name);
        ip("link set " + name + " up");
        ip("-n " + name + " address add " + subnet + "2/30 dev wan");
        ip("-n " + name + " link set wan up");
        return this;
    }

    private void startSlowLine(String peer) throws IOException {
        Path script = Path.of(System.getProperty("statemesh.root"), "tests/acceptance/slow-line");
        Process line = new ProcessBuilder(script.toString(), name, peer, "40", "1")
                .redirectErrorStream(true)
                .start();
        parts.<AutoCloseable>keep(() -> {
            line.getOutputStream().close();
            line.waitFor();
        });
        assertThat(line.inputReader().readLine()).isEqualTo("started");
    }

    /** Starts a new process, as a new pod would. */
    void restart() throws IOException, InterruptedException {
        if (process != null) {
            TestCgroup.stop(process);
        }
        process = pod.start(command);
    }

    Target target(Capacity asked) {
        return new Target(new InetSocketAddress(InetAddress.ofLiteral(subnet + 2), ProverPod.PORT), token, asked);
    }

    TestCgroup pod() {
        return pod;
    }

    @Override
    public void close() {
        parts.close();
    }

    private static void ip(String arguments) throws IOException, InterruptedException {
        SystemProgram.Result result =
                SystemProgram.of(List.of(("ip " + arguments).split(" "))).run();
        assertThat(result.succeeded())
                .as("ip %s: %s", arguments, result.errors())
                .isTrue();
    }
}
