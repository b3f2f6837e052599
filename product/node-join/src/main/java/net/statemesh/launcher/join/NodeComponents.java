// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Priority;
import net.statemesh.cluster.service.Service;
import net.statemesh.images.PauseImage;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.containerd.RegistryMirrors;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.MeshConfig;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.node.ContainerdConfig;
import net.statemesh.node.Privileges;
import net.statemesh.node.kvm.KvmPlugin;
import net.statemesh.node.preflight.Kvm;

/** Writes the configuration of an enrolled machine's components, and describes them as host services. */
record NodeComponents(NodeFolder folder, NodeFolder.State state, NodeSettings settings) {
    static final List<RequiredPackage> PACKAGES = Stream.concat(
                    RequiredPackage.ALL.stream()
                            .filter(each -> !Set.of("busybox-static", "apache2-bin", "docker-registry", "catatonit")
                                    .contains(each.name())),
                    MeshService.packages().stream())
            .toList();

    Service mesh() throws IOException {
        ZoneProfile zone = state.zone();
        MeshConfig config = new MeshConfig(
                state.grant().name(),
                Ipv4Range.of(state.grant().address()),
                zone.addresses().machines(),
                zone.addresses().range(),
                new ZoneKey(zone.meshKey()),
                zone.controlMachines().stream()
                        .map(control -> new Endpoint(control.address(), Mesh.DEFAULT_PORT))
                        .toList(),
                Mesh.DEFAULT_PORT);
        MeshFolder mesh = new MeshFolder(Places.MESH);
        mesh.configure(config);
        return forGrant(MeshService.of(mesh));
    }

    Service node() throws IOException {
        List<Object> options = new ArrayList<>(List.of(
                "--data",
                folder.path(),
                "--node-key",
                TowerKeys.NODE,
                "--state",
                Files.createDirectories(Places.MEMBER)));
        List<Path> writable = new ArrayList<>(List.of(folder.path(), Places.MEMBER));
        // The confined service cannot see devices, so it cannot probe KVM itself.
        if (Kvm.works()) {
            options.addAll(List.of("--kvm", Kvm.DEVICE));
            writable.add(Files.createDirectories(KvmPlugin.FOLDER));
        }
        return product(NodeServices.NODE, "node service", options.toArray())
                .confinedTo(writable.toArray(Path[]::new))
                .withPriority(Priority.LIVENESS)
                .withUnitSettings("OOMScoreAdjust=-999");
    }

    Service network() throws IOException {
        NodeAssignment grant = state.grant();
        List<Object> options = new ArrayList<>(List.of(
                "--node",
                grant.name(),
                "--zone",
                state.zone().name(),
                "--range",
                state.zone().range(),
                "--address",
                grant.address(),
                "--pod-range",
                grant.podRange(),
                "--kubeconfig",
                folder.kubeconfig(),
                "--state",
                Places.NETWORK,
                "--node-key",
                TowerKeys.NODE,
                "--cni",
                Places.CNI));
        settings.network().forEach((option, value) -> options.addAll(List.of(option, value)));
        return product(NodeServices.NETWORK, "pod network", options.toArray());
    }

    /** The sandbox image comes from the zone's registry, so that containerd can pull it again after a garbage collection. */
    Service containerd() throws IOException {
        RegistryMirrors registries = new RegistryMirrors(folder);
        registries.write(state.zone());
        Files.createDirectories(Places.CNI);
        ContainerdConfig containerd = new ContainerdConfig(
                Places.CONTAINERD,
                Places.CONTAINERD_STATE,
                KubeletFiles.SOCKET,
                Places.CONTAINERD.resolve("opt"),
                Places.CNI.resolve("bin"),
                Places.CNI,
                state.zone().registry() + "/" + PauseImage.REFERENCE,
                registries.directory(),
                Privileges.maySetResources(),
                Privileges.hasAppArmor());
        Path config = folder.path().resolve("containerd.toml");
        PrivateFile.write(
                config, containerd.render().replace("SystemdCgroup = false", "SystemdCgroup = " + Host.hasSystemd()));
        return Service.of(
                        NodeServices.CONTAINERD,
                        "container runtime",
                        List.of("containerd", "--config", config.toString()))
                .reading(config)
                .withUnitSettings(
                        "ExecStartPre=-modprobe --quiet overlay",
                        "KillMode=process",
                        "Delegate=yes",
                        "TasksMax=infinity",
                        "OOMScoreAdjust=-999");
    }

    Service kubelet(Path executable, Allocatable machine) throws IOException {
        Path config = folder.path().resolve("kubelet.json");
        PrivateFile.write(
                config,
                new KubeletConfiguration(
                                folder, state, machine, Host.hasSystemd(), settings.cgroupRoot(), Kubelet.resolver())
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
        return forGrant(Service.of(NodeServices.KUBELET, "kubelet", command).reading(config, credentials.config()));
    }

    /** A machine with a cgroup root of its own may share the kernel, so its block devices must end with its processes. */
    Service storage() throws IOException {
        return forGrant(Host.product(
                        NodeServices.STORAGE,
                        "storage service",
                        "storage-host",
                        "--node",
                        state.grant().name(),
                        "--address",
                        state.grant().address(),
                        "--kubeconfig",
                        folder.kubeconfig().toString(),
                        "--kubelet-folder",
                        Places.KUBELET.toString(),
                        "--data",
                        Places.DATA.resolve("storage").toString(),
                        "--shared-kernel",
                        Boolean.toString(!settings.cgroupRoot().isEmpty()))
                .withPriority(Priority.STORAGE)
                .withUnitSettings("KillMode=process"));
    }

    private Service product(String role, String description, Object... options) throws IOException {
        return forGrant(Host.product(
                role, description, role, Stream.of(options).map(String::valueOf).toArray(String[]::new)));
    }

    /** A new grant changes the definition, which restarts the service. */
    private Service forGrant(Service service) {
        return service.withEnvironment("STATEMESH_GRANT", state.grant().id());
    }
}
