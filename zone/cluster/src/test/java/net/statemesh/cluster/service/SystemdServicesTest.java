// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdServicesTest {
    private static final Service ETCD = Service.of("etcd", "etcd", List.of("/bin/true"));

    @TempDir
    Path root;

    private final List<String> verbs = new ArrayList<>();
    private String failingVerb = "";

    private Services services() {
        return new SystemdServices(root, root, command -> {
            verbs.add(command.get(1));
            return new SystemProgram.Result(
                    command.contains(failingVerb) ? 1 : 0, false, "NRestarts=4\nSubState=auto-restart\n", "");
        });
    }

    @Test
    void changedFileRestartsTheServiceEvenAfterAFailedAttempt() throws IOException {
        Path config = Files.writeString(root.resolve("config"), "old");
        services().start(List.of(ETCD.reading(config)));
        services().start(List.of(ETCD.reading(config)));
        assertThat(verbs).last().isEqualTo("start");

        List<Service> changed = List.of(ETCD.reading(Files.writeString(config, "new")));
        failingVerb = "restart";
        assertThatThrownBy(() -> services().start(changed))
                .hasMessageContaining("systemctl restart statemesh-etcd.service");
        failingVerb = "";
        services().start(changed);

        assertThat(verbs).last().isEqualTo("restart");
        assertThat(services().installed()).isEqualTo(changed);
    }

    @Test
    void removalDeletesOnlyGeneratedUnits() throws IOException {
        Path foreign = Files.writeString(root.resolve("statemesh-tower.service"), "");
        services().start(List.of(ETCD));
        for (String name : List.of("etcd", "etcd", "tower")) {
            services().remove(name);
        }

        assertThat(root.resolve("statemesh-etcd.service")).doesNotExist();
        assertThat(foreign).exists();
        assertThat(verbs).containsOnlyOnce("disable");
    }

    @Test
    void serviceThatWaitsForItsRestartIsNotRunning() throws IOException {
        assertThat(services().state("etcd")).isEqualTo(new ServiceState(false, 4));
    }

    @Test
    void systemdExpandsNothingInArguments() {
        String unit = UnitFile.text(Service.of("x", "x", List.of("/opt/my tools/x", "100% \"$HOME\"\nUser=x")));

        assertThat(unit).contains("ExecStart=\"/opt/my tools/x\"", "\"100%% \\\"$$HOME\\\"\\nUser=x\"");
    }

    @Test
    void aPriorityReachesTheUnitAndTheStoredDefinition() throws IOException {
        services().start(List.of(ETCD.withPriority(Priority.LIVENESS)));

        assertThat(root.resolve("statemesh-etcd.service")).content().contains("\nNice=-10\n", "\nCPUWeight=1000\n");
        assertThat(services().installed().getFirst().niceness()).isEqualTo(-10);
        assertThat(ETCD.niceness()).isZero();
    }

    @Test
    void stopOrderBelongsToTheUnitSection() {
        assertThat(UnitFile.text(
                        ETCD.stoppingBefore("storage").atShutdown(List.of("/bin/sync"), Duration.ofMinutes(3))))
                .containsOnlyOnce("After=statemesh-storage.service")
                .containsSubsequence(
                        "\nAfter=statemesh-storage.service\n",
                        "[Service]",
                        "\nExecStopPost=-",
                        "$$@",
                        "/bin/sync",
                        "\nTimeoutStopSec=180\n");
    }

    @Test
    void format1Opens() throws IOException {
        Files.writeString(root.resolve("services.json"), """
                {"format": 1, "services": [
                  {"name": "etcd", "description": "etcd", "command": ["/bin/true"], "environment": {}, "revision": "", "unitSettings": []}]}
                """);

        assertThat(services().installed()).containsExactly(ETCD);
    }
}
