// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.node.pod.KubeletShutdown;
import net.statemesh.node.volume.KubeletVolumes;

/** Stops an enrolled node's pods and releases its volumes when systemd shuts the machine down. */
public final class NodeShutdownProgram implements Program {
    private static final String NAME = "node-shutdown";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Makes it run after the kubelet has exited, while the node's other services still work. */
    public static Service after(Service kubelet) throws IOException {
        return kubelet.atShutdown(Host.product(NAME, "", NAME).command(), TIMEOUT)
                .withUnitSettings("After=dbus.service") // runc manages cgroups through it.
                .stoppingBefore("containerd")
                .stoppingBefore("storage")
                .stoppingBefore(SharedProcess.MACHINE.role());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(Set.of(), Set.of(), "", _ -> run(NodePaths.MACHINE)));
    }

    private static void run(NodePaths paths) throws IOException, InterruptedException {
        String node = paths.node()
                .state()
                .orElseThrow(() -> new IOException("this machine is not an enrolled node"))
                .grant()
                .name();
        Config access = KubeconfigAccess.read(paths.node().kubeconfig());
        access.setRequestRetryBackoffLimit(1);
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(access).build()) {
            new KubeletShutdown(client, node).run(ContainerdPaths.SOCKET);
        }
        KubeletVolumes.unmountAll(paths.kubelet());
    }
}
