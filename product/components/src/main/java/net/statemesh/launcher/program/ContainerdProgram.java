// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import net.statemesh.cluster.service.Service;
import net.statemesh.images.PauseImage;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.containerd.PullFirewall;
import net.statemesh.launcher.containerd.RegistryMirrors;
import net.statemesh.launcher.containerd.RuntimeLimits;
import net.statemesh.launcher.containerd.SandboxRuntime;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.role.NetworkOptions;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.node.ContainerdConfig;
import net.statemesh.node.Privileges;
import net.statemesh.node.RegistryHosts;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.network.CniConfig;

/** The container runtime of each node. Its containers outlive it. */
final class ContainerdProgram implements Program {
    /** In the node's mount namespace, where /run is its own. */
    private static final Path STATE = Path.of("/run/containerd");

    private static final String CONFIG = "containerd.toml";
    private static final Path INOTIFY = Path.of("/proc/sys/fs/inotify");

    /** Makes containerd 2.1 and later pull as the earlier releases do, which ignore this table. */
    static final String LOCAL_PULL = """

            [plugins."io.containerd.cri.v1.images"]
              use_local_image_pull = true
            """;

    private static final String SNAPSHOTTER = "snapshotter = \"overlayfs\"\n";

    /** containerd would give a stored layer to every image that names its digest, without asking a registry. */
    private static final String DISCARD_LAYERS = "    discard_unpacked_layers = true\n";

    /** Where containerd reads how pods are connected, which the node's agent writes. */
    static Path networks(ZoneFolder folder, String node) {
        return folder.node(node).resolve("cni");
    }

    /** Where the agent of the virtual node in {@code home} runs further containerds. */
    static ScratchContainerd.Place scratch(Path home) {
        return new ScratchContainerd.Place(
                home.resolve("containerd"), STATE, home.resolve("certs.d"), UnaryOperator.identity());
    }

    @Override
    public String name() {
        return "containerd";
    }

    @Override
    public boolean isOnNodes() {
        return true;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalNode node -> {
                Path config = node.home().resolve(CONFIG);
                yield List.of(definition(node.nameOf(name()), config, () -> writeFiles(node, config)));
            }
            case Placement.EnrolledNode node -> {
                Path config = node.paths().node().path().resolve(CONFIG);
                yield List.of(definition(name(), config, () -> writeFiles(node, config))
                        .asService(service -> firewall(node).guard(service))
                        .asService(service ->
                                service.withEnvironment("PATH", node.runtime().searchPath()))
                        .asService(service ->
                                node.sharesKernel() ? service : RuntimeLimits.withInotify(service, INOTIFY)));
            }
            case Placement.Control _ -> List.of();
        };
    }

    /** Its containers do not end with it. */
    @Override
    public void beforeEnd(Site site, Duration longest) {
        NodeContainers.stopAll(site.folder(), site.zone().nodeNames(), longest);
    }

    static PullFirewall firewall(NodeFolder folder, EgressRules egress) {
        return new PullFirewall(folder, egress, List.of(ControlMachine.REGISTRY_PORT, RegistryTokens.PORT));
    }

    private static PullFirewall firewall(Placement.EnrolledNode node) {
        return firewall(node.paths().node(), NetworkOptions.egress(new RoleOptions(node.networkOptions())));
    }

    private static ProcessDefinition definition(String name, Path config, ProcessDefinition.Step files) {
        return ProcessDefinition.of(
                        name,
                        () -> Service.of(
                                        name, "container runtime", List.of("containerd", "--config", config.toString()))
                                .withUnitSettings(
                                        "ExecStartPre=-modprobe --quiet overlay",
                                        "KillMode=process",
                                        "Delegate=yes",
                                        "TasksMax=infinity",
                                        "OOMScoreAdjust=-999"))
                .asService(RuntimeLimits::withOpenFiles)
                .configuredBy(config, files)
                .startingWithMesh();
    }

    /** It pulls from the zone's registry with the agent's certificate, which it reads again for each pull. */
    private static void writeFiles(Placement.LocalNode place, Path config) throws IOException {
        ZoneFolder folder = place.site().folder();
        String node = place.node().name();
        String registry = place.site().zone().registry();
        Path home = place.home();
        for (String part : List.of("containerd", "opt", "cni", "certs.d")) {
            Files.createDirectories(home.resolve(part));
        }
        PrivateFile.write(
                config,
                new ContainerdConfig(
                                home.resolve("containerd"),
                                STATE,
                                folder.containerdSocket(node),
                                home.resolve("opt"),
                                CniConfig.programs(networks(folder, node)),
                                networks(folder, node),
                                registry + "/" + ZoneImages.PAUSE,
                                home.resolve("certs.d"),
                                Privileges.maySetResources(),
                                Privileges.hasAppArmor())
                        .render());
        RegistryHosts hosts = new RegistryHosts(
                registry, folder.certificate(ZonePki.ZONE_CA), folder.certificate(node), folder.key(node));
        PrivateFile.write(
                Files.createDirectories(hosts.directory(home.resolve("certs.d")))
                        .resolve("hosts.toml"),
                hosts.render());
    }

    /** The sandbox image comes from the zone's registry, so that containerd can pull it again after a garbage collection. */
    private static void writeFiles(Placement.EnrolledNode node, Path config) throws IOException {
        NodePaths paths = node.paths();
        RegistryMirrors registries = new RegistryMirrors(paths.node());
        registries.write(node.state().zone());
        firewall(node).writeFiles(node.state().zone());
        Files.createDirectories(paths.cni());
        ContainerdConfig containerd = new ContainerdConfig(
                paths.containerd(),
                ContainerdPaths.STATE,
                ContainerdPaths.SOCKET,
                paths.containerd().resolve("opt"),
                paths.cni().resolve("bin"),
                paths.cni(),
                node.state().zone().registry() + "/" + PauseImage.REFERENCE,
                registries.directory(),
                Privileges.maySetResources(),
                Privileges.hasAppArmor());
        PrivateFile.write(
                config,
                containerd
                                .render()
                                .replace(SNAPSHOTTER, SNAPSHOTTER + DISCARD_LAYERS)
                                .replace("SystemdCgroup = false", "SystemdCgroup = " + Host.hasSystemd())
                        + (node.runtime().provides("containerd") ? LOCAL_PULL : "")
                        + SandboxRuntime.configure(
                                node.runtime().searchPath(), paths.node().path(), Host.hasSystemd()));
    }
}
