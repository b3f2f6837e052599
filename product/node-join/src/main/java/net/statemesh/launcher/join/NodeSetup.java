// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.upstream.Version;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.containerd.PullFirewall;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.Placement;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.node.image.ImageProxy;
import net.statemesh.node.preflight.Kvm;

/** Brings the services of an enrolled node to the installed release. A join and an upgrade both end here. */
final class NodeSetup {
    private static final List<RequiredPackage> PACKAGES = Stream.concat(
                    RequiredPackage.ALL.stream()
                            .filter(each -> !Set.of("busybox-static", "apache2-bin", "docker-registry", "catatonit")
                                    .contains(each.name())),
                    MeshService.packages().stream())
            .toList();

    /** The kubelet exits if its image service is absent, and the node service takes longer to start. */
    private static final String AWAIT_SOCKET =
            "for _ in $(seq 240); do [ -S \"$0\" ] && break; sleep 0.25; done; exec \"$@\"";

    private final NodeFolder folder = new NodeFolder(Places.NODE);
    private final NodeServices services;
    private final NodeFolder.State state;
    private final Steps steps;

    NodeSetup(NodeServices services, NodeFolder.State state, Steps steps) {
        this.services = services;
        this.state = state;
        this.steps = steps;
    }

    static void requirePackages(RuntimeExecutables runtime, boolean mayInstall, Steps steps) {
        Host.requirePackages(
                PACKAGES.stream().filter(each -> !runtime.provides(each.name())).toList(),
                mayInstall,
                text -> steps.doing("packages", text));
        if (!PullFirewall.isSupported()) {
            throw new StateMeshException(
                    JoinErrors.MACHINE_LACKS,
                    "This machine cannot filter image pulls, which needs a cgroup v2 hierarchy and the kernel module nft_socket.",
                    "boot the distribution's kernel with systemd.unified_cgroup_hierarchy=1");
        }
    }

    static String version(Path kubelet) {
        return Version.in(Command.run(List.of(kubelet.toString(), "--version")))
                .map(Version::toString)
                .orElse("");
    }

    /** Restarts the services that have changed, and waits until the Node is ready. */
    Placement.EnrolledNode start(NodeSettings settings, Path kubelet, RuntimeExecutables runtime, Allocatable machine)
            throws IOException, InterruptedException {
        Placement.EnrolledNode node = placement(settings, runtime);
        services.start(Programs.configure(node, false));
        services.awaitMesh(steps);
        steps.done("mesh", "connected as " + state.grant().address());
        if (!settings.operator().isEmpty()) {
            NodeControl.publish(state.grant().name(), steps);
        }
        services.start(
                Stream.concat(Programs.configure(node, true).stream(), Stream.of(kubelet(kubelet, settings, machine)))
                        .toList());
        awaitReady();
        return node;
    }

    /** Restarts the shared process once for all its components. */
    void startSharedProcess(NodeSettings settings, RuntimeExecutables runtime)
            throws IOException, InterruptedException {
        services.start(Programs.configure(placement(settings, runtime), true).stream()
                .filter(SharedProcess.MACHINE::runs)
                .toList());
        services.awaitMesh(steps);
    }

    private Placement.EnrolledNode placement(NodeSettings settings, RuntimeExecutables runtime) throws IOException {
        return new Placement.EnrolledNode(
                NodePaths.MACHINE,
                state,
                settings.network(),
                !settings.cgroupRoot().isEmpty(),
                Kvm.works(),
                runtime);
    }

    /** A new grant changes the environment, which restarts the kubelet. */
    private Service kubelet(Path executable, NodeSettings settings, Allocatable machine) throws IOException {
        Path config = folder.path().resolve(SettingsFile.KUBELET_CONFIG);
        if (Files.exists(config) && KubeletConfiguration.predatesImageProxy(Files.readAllBytes(config))) {
            ImageProxy.acceptCachedImages(Places.CONTAINERD);
        }
        long diskBytes = Files.createDirectories(Places.KUBELET).toFile().getTotalSpace();
        PrivateFile.write(
                config,
                new KubeletConfiguration(
                                folder,
                                state,
                                machine,
                                Host.hasSystemd(),
                                settings.cgroupRoot(),
                                Kubelet.resolver(),
                                diskBytes)
                        .render());
        RegistryCredentials credentials = new RegistryCredentials(
                folder.path().resolve("credentials"), state.zone().registry());
        List<String> command = new ArrayList<>(List.of(
                executable.toString(),
                "--config=" + config,
                "--kubeconfig=" + folder.kubeconfig(),
                "--hostname-override=" + state.grant().name(),
                "--node-ip=" + state.grant().address()));
        command.addAll(credentials.install());
        return Service.of(NodeServices.KUBELET, "kubelet", command)
                .wrappedIn("sh", "-c", AWAIT_SOCKET, ContainerdPaths.IMAGES_SOCKET.toString())
                .reading(config, credentials.config())
                .withEnvironment("STATEMESH_GRANT", state.grant().id());
    }

    private void awaitReady() throws InterruptedException {
        try (ClusterAccess access = ClusterAccess.enrolled(folder)) {
            steps.await(
                    "kubernetes",
                    () -> {
                        services.requireAlive();
                        return whyNotReady(access);
                    },
                    NodeServices.logCommand(NodeServices.KUBELET),
                    NodeServices.logCommand(NodeServices.NETWORK));
            steps.done("kubernetes", state.grant().name() + " is ready");
            if (access.node(state.grant().name())
                    .filter(node -> !NodeUse.ignoringPause(node).isOpen())
                    .isPresent()) {
                steps.warn(
                        "kubernetes",
                        "it is cordoned until the zone's administrator runs: statemesh node uncordon "
                                + state.grant().name());
            }
        }
    }

    private Optional<String> whyNotReady(ClusterAccess access) {
        try {
            return access.node(state.grant().name())
                    .map(NodeObject::whyNotReady)
                    .orElse(Optional.of("its Node was deleted"));
        } catch (StateMeshException e) {
            if (!e.code().equals(JoinErrors.NO_CLUSTER)) {
                throw e;
            }
            return Optional.of("no API server responds through the mesh");
        }
    }
}
