// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.power;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.service.InstalledServices;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.process.Termination;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import net.statemesh.node.pod.PodShutdown;

/** Stops the processes of a {@link NamespaceMachine} in order, and leaves its services installed for the next boot. */
final class MachineShutdown {
    private static final long GRACE_MILLIS = 5_000;
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(30);

    private MachineShutdown() {}

    /** Stops the kubelet and then the containers, while the storage and the network of all machines still work. */
    static void stopPods(ZoneFolder services, Duration grace) throws IOException {
        stop(services, SupervisorProcess.NAME);
        stop(services, "chain"); // The chain would count the slots that stopped towers miss.
        stop(services, "kubelet");
        Optional<ComponentRecord> containerd = running(services, "containerd");
        if (containerd.isPresent()) {
            try {
                PodShutdown.run(
                        Path.of("/proc/" + containerd.get().pid() + "/root/run/statemesh/containerd/containerd.sock"),
                        services.run(),
                        grace);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** What the containers wrote without a sync is still in the page cache, and needs the storage services. */
    static void flushVolumes(Path mountNamespace) {
        Command.attempt(
                List.of(
                        "nsenter",
                        "--mount=" + mountNamespace,
                        "sh",
                        "-c",
                        "sync --file-system /var/lib/kubelet/plugins/kubernetes.io/csi/*/*/globalmount"),
                FLUSH_TIMEOUT);
    }

    static void stopServices(ZoneFolder services) throws IOException {
        for (Service service : new InstalledServices(services.root()).all().reversed()) {
            stop(services, service.name());
        }
    }

    private static void stop(ZoneFolder services, String name) throws IOException {
        running(services, name).ifPresent(record -> Termination.end(record.process(), GRACE_MILLIS));
    }

    private static Optional<ComponentRecord> running(ZoneFolder services, String name) throws IOException {
        return ComponentRecord.read(services, name).filter(ComponentRecord::isAlive);
    }
}
