// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;

/** What the kubelet of this machine depends on and leaves behind. */
final class Kubelet {
    /** With systemd-resolved, /etc/resolv.conf names an address on loopback, where a pod finds nobody. */
    private static final Path UPSTREAM_RESOLVER = Path.of("/run/systemd/resolve/resolv.conf");

    private Kubelet() {}

    /** The resolv.conf for pods. */
    static Path resolver() {
        return Files.exists(UPSTREAM_RESOLVER) ? UPSTREAM_RESOLVER : Path.of("/etc/resolv.conf");
    }

    static void removePods() {
        if (Listening.at(ContainerdPaths.SOCKET.toString())) {
            try (CriChannel channel = CriChannel.open(ContainerdPaths.SOCKET)) {
                CriRuntime containerd = new CriRuntime(channel);
                for (String sandbox : containerd.sandboxes()) {
                    containerd.stopSandbox(sandbox);
                    containerd.removeSandbox(sandbox);
                }
            } catch (RuntimeException e) {
                throw new StateMeshException(
                        JoinErrors.UNIT_FAILS,
                        "containerd does not stop the remaining pods.",
                        List.of(String.valueOf(e.getMessage())),
                        List.of(NodeServices.logCommand("containerd")),
                        e);
            }
        }
    }
}
