// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;

/** Starts, watches and removes the host services of an enrolled machine. */
final class NodeServices {
    static final String MESH = MeshService.NAME;

    static final String NETWORK = "network";

    static final String KUBELET = "kubelet";

    private static final int MAX_RESTARTS = 4;
    private static final int LOG_LINES = 12;

    private final Services services = Host.services();
    private final Map<String, Integer> restartsAtStart = new HashMap<>();

    static String logCommand(String name) {
        return "statemesh host logs " + name;
    }

    void start(List<Service> wanted) throws IOException {
        services.start(wanted);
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
}
