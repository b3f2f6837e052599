// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.cluster.service.SystemdServices;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the real unit files, and a systemctl that only records its arguments. */
class SharedServicesTest {
    @TempDir
    Path root;

    private final List<String> calls = new ArrayList<>();
    private final Set<String> loaded = new HashSet<>();
    private Path units;
    private Services systemd;
    private Services services;

    @BeforeEach
    void create() throws IOException {
        units = Files.createDirectory(root.resolve("units"));
        systemd = new SystemdServices(root, units, command -> {
            calls.add(String.join(" ", command));
            if (command.contains("disable")) {
                loaded.remove("statemesh-tower.service");
            }
            boolean isListed = command.contains("list-units") && loaded.contains(command.getLast());
            return new SystemProgram.Result(0, false, isListed ? "unit" : "", "");
        });
        services = new SharedServices(systemd, root);
    }

    @Test
    void upgradeReplacesTheUnitsOfComponentsByAliases() throws IOException {
        Service kubelet = Service.of("kubelet", "kubelet", List.of("kubelet"));
        systemd.start(List.of(role("mesh"), kubelet, role("tower")));
        calls.clear();

        services.start(List.of(shared("mesh"), kubelet, shared("tower")));

        assertThat(calls)
                .containsSubsequence(
                        "systemctl disable --now statemesh-mesh.service",
                        "systemctl disable --now statemesh-tower.service",
                        "systemctl restart statemesh-machine-components.service")
                .doesNotContain("systemctl restart statemesh-kubelet.service");
        assertThat(systemd.installed()).extracting(Service::name).containsExactly("kubelet", "machine-components");
        assertThat(services.installed()).extracting(Service::name).containsExactly("kubelet", "mesh", "tower");
        for (String alias : List.of("statemesh-mesh.service", "statemesh-tower.service")) {
            assertThat(Files.readSymbolicLink(units.resolve(alias)))
                    .hasToString("statemesh-machine-components.service");
        }
        assertThat(units.resolve("statemesh-machine-components.service"))
                .content()
                .contains("KillMode=process", "Nice=-10");
    }

    @Test
    void interruptedUpgradeLosesNoComponent() throws IOException {
        systemd.start(List.of(role("mesh"), role("tower")));
        Services failing = new SharedServices(
                new SystemdServices(
                        root,
                        root.resolve("units"),
                        command -> new SystemProgram.Result(
                                command.contains("statemesh-tower.service") ? 1 : 0, false, "", "")),
                root);

        assertThatThrownBy(() -> failing.start(List.of(shared("mesh"), shared("tower"))))
                .hasMessageContaining("systemctl disable");

        assertThat(services.installed()).containsExactlyInAnyOrder(shared("mesh"), shared("tower"));
        services.start(services.installed());
        assertThat(systemd.installed()).extracting(Service::name).containsExactly("machine-components");
    }

    @Test
    void packagedUnitIsDisabledBeforeItsNameBecomesAnAlias() throws IOException {
        services.start(List.of(shared("mesh")));
        loaded.add("statemesh-tower.service");
        calls.clear();

        services.start(List.of(shared("tower")));

        assertThat(calls)
                .containsSubsequence("systemctl disable --now statemesh-tower.service", "systemctl daemon-reload")
                .noneMatch(call -> call.contains(" stop ") || call.contains(" restart "));
    }

    @Test
    void processIsStoppedWhileAUnitWithLeftoverProcessesBecomesItsAlias() throws IOException {
        services.start(List.of(shared("mesh")));
        loaded.add("statemesh-region.service");
        calls.clear();

        services.start(List.of(shared("region")));

        assertThat(calls)
                .containsSubsequence(
                        "systemctl stop statemesh-machine-components.service",
                        "systemctl daemon-reload",
                        "systemctl start statemesh-machine-components.service");
    }

    @Test
    void addingOrChangingAComponentDoesNotRestartItsProcess() throws IOException {
        services.start(List.of(shared("mesh")));
        calls.clear();

        services.start(List.of(shared("mesh").withEnvironment("GRANT", "new"), shared("tower")));

        assertThat(calls).noneMatch(call -> call.contains("restart"));
        assertThat(JsonFile.read(root.resolve("shared/machine-components.json"), SupervisorConfig.class)
                        .orElseThrow()
                        .components())
                .filteredOn(spec -> "machine-components".equals(spec.sharedProcess()))
                .extracting(ComponentSpec::command)
                .containsExactly(List.of("mesh", "--data", "/data"), List.of("tower", "--data", "/data"));
    }

    @Test
    void processStopsAndIsRemovedWithItsLastComponent() throws IOException {
        services.start(List.of(shared("mesh"), shared("tower")));

        calls.clear();
        services.remove("tower");
        assertThat(calls).noneMatch(call -> call.contains(" stop ") || call.contains(" disable "));
        assertThat(services.installed()).extracting(Service::name).containsExactly("mesh");
        services.stop("mesh");
        assertThat(calls).last().isEqualTo("systemctl stop statemesh-machine-components.service");
        services.remove("mesh");

        assertThat(systemd.installed()).isEmpty();
        assertThat(units).isEmptyDirectory();
    }

    @Test
    void controllersStayConfinedAndCannotChangeWhatRootRuns() throws IOException {
        services.start(List.of(
                SharedProcess.CONTROL.adopt(role("zone-master").confinedTo(Path.of("/zone/registry"))),
                SharedProcess.CONTROL.adopt(role("enrollment").confinedTo(Path.of("/zone/authorizers")))));

        assertThat(Files.readAllLines(units.resolve("statemesh-control-components.service")))
                .contains("ProtectSystem=strict", "CapabilityBoundingSet=CAP_NET_BIND_SERVICE CAP_DAC_READ_SEARCH")
                .filteredOn(line -> line.startsWith("ReadWritePaths="))
                .containsExactly(
                        "ReadWritePaths=\"" + root.toRealPath().resolve("shared/control-components") + "\"",
                        "ReadWritePaths=\"/zone/registry\"",
                        "ReadWritePaths=\"/zone/authorizers\"");
    }

    private static Service shared(String name) throws IOException {
        return SharedProcess.MACHINE.adopt(role(name));
    }

    private static Service role(String name) throws IOException {
        return Host.product(name, name, name, "--data", "/data");
    }
}
