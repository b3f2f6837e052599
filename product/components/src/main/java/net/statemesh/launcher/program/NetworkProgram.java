// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.NetworkOptions;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Parts;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.node.disk.DiskUse;
import net.statemesh.node.pod.PodProcesses;
import net.statemesh.node.service.NetworkConfig;
import net.statemesh.node.service.NetworkService;

/** The pod network of a machine that runs an upstream kubelet. */
public final class NetworkProgram implements Program {
    @Override
    public String name() {
        return "network";
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.node.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--node", "--zone", "--range", "--address", "--pod-range", "--kubeconfig", "--state", "--cni"),
                Set.of("--allow-egress", "--deny-egress", "--allow-smtp", "--connection-rate", "--node-key"),
                "--node NAME --zone NAME --range CIDR --address IP --pod-range CIDR --kubeconfig FILE --state DIR --cni DIR"
                        + " [--allow-egress CIDR,...] [--deny-egress CIDR,...] [--allow-smtp true|false] [--connection-rate N] [--node-key FILE]",
                NetworkProgram::run));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.EnrolledNode node)) {
            return List.of();
        }
        NodePaths paths = node.paths();
        ZoneProfile zone = node.state().zone();
        NodeAssignment grant = node.state().grant();
        List<Object> options = new ArrayList<>(List.of(
                "--node",
                grant.name(),
                "--zone",
                zone.name(),
                "--range",
                zone.range(),
                "--address",
                grant.address(),
                "--pod-range",
                grant.podRange(),
                "--kubeconfig",
                paths.node().kubeconfig(),
                "--state",
                paths.network(),
                "--node-key",
                paths.nodeKey(),
                "--cni",
                paths.cni()));
        node.networkOptions().forEach((option, value) -> options.addAll(List.of(option, value)));
        return List.of(ProcessDefinition.ofRole(name(), "pod network", name(), options.toArray())
                .sharing(SharedProcess.MACHINE));
    }

    /** Starts the service in this process. */
    public static NetworkService start(RoleOptions options) throws IOException {
        return start(NetworkOptions.config(options), options);
    }

    private static NetworkService start(NetworkConfig config, RoleOptions options) throws IOException {
        NetworkService service = NetworkService.start(
                config,
                () -> KubeconfigAccess.of(options),
                options.file("--kubeconfig").resolveSibling(OperatorSettings.FILE));
        service.reportDiskUse(pods -> DiskUse.measure(pods, ContainerdPaths.SOCKET, NodePaths.MACHINE.kubelet()));
        return service;
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        NetworkConfig config = NetworkOptions.config(options);
        try (RoleLife life = new RoleLife();
                NetworkService service = start(config, options);
                Parts _ = ContainerdProgram.firewall(
                                new NodeFolder(options.file("--kubeconfig").resolveSibling("")), config.egress())
                        .keepCurrent();
                NodeMeter _ = options.text("--node-key") == null
                        ? null
                        : Meters.onNode(
                                config.addresses().address().toString(),
                                config.addresses().zone().control(),
                                config.stateDirectory(),
                                options.file("--node-key"),
                                service.usage())) {
            service.limitTraffic(options.file("--kubeconfig").resolveSibling(OperatorSettings.FILE));
            service.stopOverduePods(pods -> PodProcesses.kill(Path.of("/proc"), pods));
            life.untilSignalled();
        }
    }
}
