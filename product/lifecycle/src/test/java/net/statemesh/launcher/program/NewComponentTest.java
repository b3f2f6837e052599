// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cluster.service.Service;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.TestMachines;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneFolders;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.shared.ComponentThreads;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new component needs one class, {@link ClockProgram}, and one entry in the list of programs. */
class NewComponentTest {
    private static final Catalog CATALOG = new Catalog(List.of(new ClockProgram()));

    @TempDir
    Path root;

    @Test
    void manualShowsTheClass() throws IOException {
        String source = Files.readString(Path.of("src/test/java/net/statemesh/launcher/program/ClockProgram.java"));

        assertThat(Path.of(System.getProperty("statemesh.root"), "docs/internals/adding.md"))
                .content()
                .contains(source.substring(source.indexOf("final class")));
    }

    @Test
    void localZoneRunsItOnTheHostAndOnEachNode() throws IOException {
        String address = "127.66.0." + (1 + ProcessHandle.current().pid() % 250);
        ZoneFolder folder = new ZoneFolder(root);
        ZoneFolders.ensure(folder);
        Site site = new Site(
                folder,
                new ZoneRecord(
                        "z",
                        "statemesh.localhost",
                        8443,
                        8080,
                        6440,
                        64,
                        "10.64.0.1:5000",
                        List.of(new NodeRecord("node-1", "ns", address, "10.64.1.0/24")),
                        List.of()));

        SupervisorConfig config = CATALOG.supervised(site, new Launch(site, new Product(root, root, "lib/*"), "/bin"));

        assertThat(config.components())
                .extracting(ComponentSpec::name, ComponentSpec::sharedProcess)
                .containsExactly(
                        tuple("control-components", null),
                        tuple("clock", "control-components"),
                        tuple("machine-components-node-1", null),
                        tuple("clock-node-1", "machine-components-node-1"));
        JsonFile.write(folder.supervisorConfig(), config);
        try (ComponentThreads node = new ComponentThreads(
                folder.supervisorConfig(), "machine-components-node-1", CATALOG, Clock.systemUTC())) {
            assertThat(node.reconcile()).isTrue();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> CATALOG.inLocalZone(site)
                            .getLast()
                            .definition()
                            .missing
                            .apply(null)
                            .isEmpty());
            assertThat(ComponentRecord.read(folder, "clock-node-1")
                            .orElseThrow()
                            .isAlive())
                    .isTrue();
        }
        assertThat(Listening.at(address + ":10300")).isFalse();
    }

    @Test
    void controlMachineRunsIt() throws IOException {
        Service service = CATALOG.controlStages(TestMachines.established(root, Instant.now()))
                .getLast()
                .getFirst()
                .configure();

        assertThat(Host.roleWords(service)).containsExactly("clock", "--listen", "10.32.0.1:10300");
        assertThat(SharedProcess.of(service)).contains(SharedProcess.CONTROL);
    }

    @Test
    void enrolledNodeRunsIt() throws IOException {
        NodeFolder.State state = new NodeFolder.State(
                1,
                new ZoneProfile(
                        "prod",
                        "10.32.0.0/11",
                        "",
                        List.of(new ZoneProfile.Control("192.0.2.1", "10.32.0.1")),
                        "192.0.2.1:5000",
                        List.of()),
                new NodeAssignment("id", "a", "10.32.4.1", "10.32.32.0/24", new Allocatable(4000, 8L << 30)));

        Service service = CATALOG.configure(
                        new Placement.EnrolledNode(new NodePaths(root, root, root), state, Map.of(), false, false),
                        _ -> true)
                .getFirst();

        assertThat(Host.roleWords(service)).containsExactly("clock", "--listen", "10.32.4.1:10300");
        assertThat(SharedProcess.of(service)).contains(SharedProcess.MACHINE);
    }

    @Test
    void existingClusterGetsItsPod() {
        List<HasMetadata> objects =
                CATALOG.pods(new ZoneSettings("z", "example.test", 443, 80, "registry.example.test"), "image:1");

        List<String> arguments =
                ((Pod) objects.getLast()).getSpec().getContainers().getFirst().getArgs();
        assertThat(CATALOG.roles().get(arguments.get(1)).options(arguments.subList(2, arguments.size())))
                .isPresent();
    }
}
