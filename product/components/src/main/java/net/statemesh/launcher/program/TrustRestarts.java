// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.client.NodeTrust;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.machine.TcpProbe;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.MeshFolder;

/** Restarts the services of an enrolled machine that do not reload the zone's keys. */
record TrustRestarts(NodePaths paths) implements NodeTrust.Restart {
    private static final String KUBELET = "kubelet";
    private static final int KUBELET_PORT = 10_250;
    private static final Duration KUBELET_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The kubelet reloads the CAs of its clients, but not those of the API server. */
    @Override
    public void run(NodeFolder.State state, boolean hasAdded, boolean hasRemoved) throws IOException {
        if (hasRemoved) {
            MeshFolder mesh = new MeshFolder(paths.mesh());
            mesh.replaceZoneKey(new ZoneKey(state.zone().meshKey()));
            restart(MeshService.NAME, mesh.configFile());
        }
        if (hasAdded && restart(KUBELET, paths.node().authority())) {
            long deadline = System.nanoTime() + KUBELET_TIMEOUT.toNanos();
            while (!TcpProbe.accepts(state.grant().address(), KUBELET_PORT)) {
                if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                    throw new IOException("the kubelet has not started with the zone's new CA");
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    /** A service that is stopped reads the file when it starts. */
    private static boolean restart(String name, Path changed) throws IOException {
        Services services = Host.services();
        for (Service service : services.installed()) {
            if (service.name().equals(name) && services.state(name).running()) {
                services.start(List.of(service.reading(changed)));
                return true;
            }
        }
        return false;
    }
}
