// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.program.NodeShutdownProgram;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.MeshControl;

/** Starts, watches and removes the host services of an enrolled machine. */
final class NodeServices {
    static final String MESH = MeshService.NAME;

    static final String NETWORK = "network";

    static final String KUBELET = "kubelet";

    private static final Duration MESH_TIMEOUT = Duration.ofSeconds(90);
    private static final int MAX_RESTARTS = 4;
    private static final int LOG_LINES = 12;

    private final Services services = Host.services();
    private final Map<String, Integer> restartsAtStart = new HashMap<>();

    static String logCommand(String name) {
        return "statemesh host logs " + name;
    }

    void start(List<Service> wanted) throws IOException {
        List<Service> complete = new ArrayList<>();
        for (Service service : wanted) {
            complete.add(service.name().equals(KUBELET) ? NodeShutdownProgram.after(service) : service);
        }
        services.start(complete);
        for (Service service : wanted) {
            restartsAtStart.put(service.name(), services.state(service.name()).restarts());
        }
    }

    void remove(String name) {
        try {
            services.remove(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes all services, in the reverse order of their installation. */
    void removeAll() throws IOException {
        services.installed().reversed().forEach(service -> remove(service.name()));
    }

    /** Fails if any service that was started here keeps exiting. */
    void requireAlive() {
        restartsAtStart.keySet().forEach(this::requireAlive);
    }

    void requireAlive(String name) {
        try {
            if (services.state(name).restarts() - restartsAtStart.getOrDefault(name, 0) >= MAX_RESTARTS) {
                throw new StateMeshException(
                        JoinErrors.UNIT_FAILS,
                        "the service " + name + " keeps exiting.",
                        services.log(name, LOG_LINES),
                        List.of(logCommand(name), "then run the same command again"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The short timeout reveals a blocked port. A machine that needed long to start the service also gets longer to connect. */
    void awaitMesh(Steps steps) throws InterruptedException {
        MeshControl mesh = new MeshControl(new MeshFolder(Places.MESH));
        long startNanos = System.nanoTime();
        steps.await(
                "mesh",
                () -> {
                    requireAlive(MESH);
                    return mesh.responds() ? Optional.empty() : Optional.of("its service has not started yet");
                },
                logCommand(MESH));
        steps.doing("mesh", "connecting to the control machines");
        mesh.awaitConnected(steps.atMost(MESH_TIMEOUT.plusNanos(2 * (System.nanoTime() - startNanos))));
    }
}
