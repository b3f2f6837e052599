// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static net.statemesh.acceptance.BareZone.request;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the Debian package of an older release under systemd, on a control machine and on a node that runs an application. */
@Tag("machines")
@Tag("soak")
class PackageUpgradeTest {
    private static final int CONTROL = 1;
    private static final int NODE = 5;
    private static final String EARLIER = "0.0.1";
    private static final String CURRENT = "0.0.2";
    private static final String MACHINE_COMPONENTS = "machine-components";
    private static final List<String> NODE_COMPONENTS = List.of("mesh", "node-service", "network", "tower");
    private static final String CONTAINER =
            "kubectl get pods -o jsonpath={.items[0].status.containerStatuses[0].containerID}";

    private BareMachines machines;

    @BeforeEach
    void buildPackages(@TempDir Path work) throws IOException {
        Path files = Files.createDirectories(work.resolve("files"));
        BareMachines.buildPackage(Shell.release().toString(), EARLIER, files);
        BareMachines.buildPackage(Shell.statemesh(), CURRENT, files);
        machines = new BareMachines(work);
    }

    @AfterEach
    void powerOff() throws IOException {
        machines.close();
    }

    @Test
    @Timeout(3600)
    void theUnitsOfAnOlderReleaseBecomeAliasesWhileTheApplicationRuns() throws IOException {
        createZoneOfAnOlderRelease();
        String container = machines.run(CONTROL, CONTAINER);

        upgradeControlMachine();
        upgradeNode();
        upgradedKubeletRunsVerifiedImages();
        systemdRestartsTheKilledProcess();

        assertThat(machines.run(CONTROL, CONTAINER)).isNotEmpty().isEqualTo(container);
        theNodeServesAfterAPowerCut();
    }

    private void createZoneOfAnOlderRelease() throws IOException {
        BareZone zone = new BareZone(machines);
        machines.powerOn(CONTROL, "control-1", "first");
        machines.install(CONTROL, EARLIER);
        machines.run(CONTROL, BareZone.CREATE_WITH_DEFAULTS);
        zone.invite(NODE);
        machines.install(NODE, EARLIER);
        machines.run(NODE, BareZone.NODE_JOIN);
        machines.eventually(CONTROL, "statemesh bill credit 5 --reason Trial --id trial");
        zone.deploy(CONTROL, "statemesh", "web", "");
    }

    private void upgradeControlMachine() {
        List<String> earlier = List.of(
                processOf(CONTROL, "zone-master"), processOf(CONTROL, "enrollment"), processOf(CONTROL, "mesh"));

        machines.install(CONTROL, CURRENT);
        machines.run(CONTROL, "statemesh zone upgrade --backup /srv/upgrade.age" + BareMachines.BINARIES);

        assertHaveExited(CONTROL, earlier);
        assertAreAliases(CONTROL, List.of("zone-master", "enrollment"), "control-components");
        assertAreAliases(CONTROL, List.of("mesh"), MACHINE_COMPONENTS);
        machines.eventually(CONTROL, "statemesh host status; " + request(CONTROL, "web"));
    }

    private void upgradeNode() {
        List<String> earlier =
                NODE_COMPONENTS.stream().map(name -> processOf(NODE, name)).toList();
        String kubelet = processOf(NODE, "kubelet");

        machines.install(NODE, CURRENT);

        assertHaveExited(NODE, earlier);
        assertAreAliases(NODE, NODE_COMPONENTS, MACHINE_COMPONENTS);
        assertThat(processOf(NODE, "kubelet")).isEqualTo(kubelet);
        machines.run(CONTROL, request(CONTROL, "web"));
        awaitNode();
        for (String name : NODE_COMPONENTS) {
            assertThat(machines.run(NODE, "statemesh host logs --tail 1000 " + name))
                    .contains("event=started process=" + MACHINE_COMPONENTS);
        }
    }

    /** Both applications have the same base layers, so the node repeats the pull in a temporary containerd. */
    private void upgradedKubeletRunsVerifiedImages() {
        machines.run(NODE, "statemesh node upgrade");

        new BareZone(machines).deploy(CONTROL, "statemesh", "wiki", "");

        assertThat(machines.run(NODE, "cat /var/lib/statemesh/containerd/verified-images.json"))
                .contains("/web", "/wiki");
    }

    private void systemdRestartsTheKilledProcess() {
        String killed = processOf(NODE, MACHINE_COMPONENTS);

        machines.run(NODE, "kill -9 " + killed);

        machines.run(CONTROL, request(CONTROL, "web"));
        awaitNode();
        assertThat(processOf(NODE, MACHINE_COMPONENTS)).isNotEqualTo(killed);
    }

    private void theNodeServesAfterAPowerCut() throws IOException {
        machines.powerOff(NODE);
        machines.powerOn(NODE, "node-" + NODE, "node-" + NODE);

        awaitNode();
        assertAreAliases(NODE, NODE_COMPONENTS, MACHINE_COMPONENTS);
        machines.eventually(CONTROL, request(CONTROL, "web"));
    }

    private void awaitNode() {
        machines.eventually(NODE, "statemesh host status; curl -fsS http://127.0.0.1:9650/readyz");
    }

    private void assertAreAliases(int machine, List<String> names, String process) {
        String shared = processOf(machine, process);
        assertThat(names)
                .allSatisfy(
                        name -> assertThat(processOf(machine, name)).as(name).isEqualTo(shared));
    }

    private void assertHaveExited(int machine, List<String> processes) {
        assertThat(processes).doesNotHaveDuplicates();
        assertThat(machines.run(machine, "ls /proc").lines()).doesNotContainAnyElementsOf(processes);
    }

    /** Returns the main process of a unit, which must be running. */
    private String processOf(int machine, String name) {
        String pid = machines.run(machine, "systemctl show --value --property=MainPID statemesh-" + name);
        assertThat(pid).as("the process of statemesh-%s", name).isNotEqualTo("0");
        return pid;
    }
}
