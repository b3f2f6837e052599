// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stock kubectl against a running zone: what goes through API server, agent and container. */
abstract class Kubectl extends ZoneSubject<Zone> {
    @TempDir
    Path folder;

    Kubectl(Zone zone) {
        super(zone);
    }

    @Test
    void nodesAreReadyAndDescribed() {
        assertThat(zone.admin().kubectl("get", "nodes").succeeded())
                .contains(zone.nodes())
                .doesNotContain("NotReady");
        assertThat(zone.admin()
                        .kubectl("describe", "node", zone.nodes().getFirst())
                        .succeeded())
                .contains("statemesh")
                .contains("Capacity");
    }

    @Test
    void logsOfAContainerAreFollowed() throws IOException, InterruptedException {
        Path output = folder.resolve("log");
        Process follow = start(output, "logs", "-f", "--tail=1", pod());
        try {
            kubectl("exec", pod(), "--", "sh", "-c", "echo seen by kubectl > /proc/1/fd/1");
            await().untilAsserted(() -> assertThat(Files.readString(output)).contains("seen by kubectl"));
            assertThat(follow.isAlive()).isTrue();
        } finally {
            follow.destroy();
            assertThat(follow.waitFor(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void execGivesOutputAndExitCodeOfTheCommand() {
        assertThat(kubectl("exec", pod(), "--", "sh", "-c", "echo hello from inside"))
                .isEqualTo("hello from inside\n");
        Shell.Result failing = zone.kubectl("exec", pod(), "--", "sh", "-c", "echo why >&2; exit 7");
        assertThat(failing.exitCode()).isEqualTo(7);
        assertThat(failing.err()).contains("why");
    }

    @Test
    void portForwardReachesTheContainer() throws IOException, InterruptedException {
        int port = FreePorts.one();
        String containerPort =
                kubectl("get", "pod", pod(), "-o", "jsonpath={.spec.containers[0].ports[0].containerPort}");
        Process forward = start(folder.resolve("forward"), "port-forward", pod(), port + ":" + containerPort);
        try {
            await().untilAsserted(() -> {
                Shell.Result answer = zone.shell().run("curl", "-sS", "http://127.0.0.1:" + port + "/");
                assertThat(answer.out()).as(answer.all()).contains("Hello from StateMesh");
            });
        } finally {
            forward.destroy();
            assertThat(forward.waitFor(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Goes on until it is ended. */
    private Process start(Path output, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "kubectl", "--kubeconfig", zone.owner().kubeconfig().toString(), "--cache-dir", folder.toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private String pod() {
        return kubectl(
                "get",
                "pods",
                "-l",
                "statemesh.net/application=hello",
                "--field-selector",
                "status.phase=Running",
                "-o",
                "jsonpath={.items[0].metadata.name}");
    }

    private String kubectl(String... arguments) {
        return zone.kubectl(arguments).succeeded();
    }
}
