// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.machine.HttpCall;

/** Replaces a changed router without refusing a connection: a standby router serves the same ports meanwhile. */
public final class RouterHandover implements Services {
    public static final String ROUTER = "ingress";
    public static final int STATUS_PORT = 19_631;
    public static final int STANDBY_STATUS_PORT = 19_633;

    /** The router's option for shared ports, with the value {@link #AS_MAIN} or {@link #AS_STANDBY}. */
    public static final String OPTION = "--handover";

    public static final String AS_MAIN = "main";
    public static final String AS_STANDBY = "standby";

    static final String STANDBY = "ingress-standby";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int PROBE_MILLIS = 10_000;
    private static final Logger LOG = Logger.getLogger(RouterHandover.class.getName());

    /** Finds the PID of each service. */
    @FunctionalInterface
    public interface Processes {
        Map<String, Long> pids() throws IOException;
    }

    private final Services services;
    private final Processes processes;

    public RouterHandover(Services services, Processes processes) {
        this.services = services;
        this.processes = processes;
    }

    /** If the new router does not become ready, the standby keeps serving until a later call succeeds. */
    @Override
    public void start(List<Service> wanted) throws IOException {
        Optional<Service> router = find(wanted, ROUTER);
        Optional<Service> before = find(installed(), ROUTER);
        if (router.isPresent() && before.isPresent() && !router.equals(before) && isReady(STATUS_PORT)) {
            startStandby(before.get(), router.get());
        }
        if (router.isPresent() && find(installed(), STANDBY).isPresent()) {
            // It starts alone, because it serves slowly while it competes with other starting processes.
            services.start(List.of(router.get()));
            if (becomesReady(ROUTER, STATUS_PORT)) {
                services.remove(STANDBY);
            }
        }
        services.start(wanted);
    }

    /** A failure does not prevent the restart, because the router's certificate may be about to expire. */
    private void startStandby(Service before, Service router) throws IOException {
        try {
            PortSharing.migrateConnections();
            if (!before.command().contains(OPTION)) {
                PortSharing.imposeOn(processes.pids().getOrDefault(ROUTER, 0L));
            }
            services.start(List.of(new Service(
                    STANDBY,
                    router.description() + " (standby during a restart)",
                    router.command().stream()
                            .map(word -> word.equals(AS_MAIN) ? AS_STANDBY : word)
                            .toList(),
                    router.environment(),
                    router.revision(),
                    router.unitSettings())));
            if (!becomesReady(STANDBY, STANDBY_STATUS_PORT)) {
                throw new IOException("the service " + STANDBY + " did not become ready");
            }
        } catch (IOException | StateMeshException e) {
            LOG.log(Level.WARNING, "The router refuses connections during this restart: {0}", e.getMessage());
            services.remove(STANDBY);
        }
    }

    private boolean becomesReady(String name, int statusPort) throws IOException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        int restarts = state(name).restarts();
        while (!isReady(statusPort)) {
            // The supervisor may count the first start as a restart.
            if (System.nanoTime() - deadline > 0
                    || state(name).restarts() > restarts + 1
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    private static boolean isReady(int statusPort) {
        URI url = URI.create("http://127.0.0.1:" + statusPort + "/readyz");
        try (HttpCall call = new HttpCall(url, Proxy.NO_PROXY, PROBE_MILLIS, PROBE_MILLIS)) {
            return call.status() == HttpURLConnection.HTTP_OK;
        } catch (IOException _) {
            return false;
        }
    }

    private static Optional<Service> find(List<Service> all, String name) {
        return all.stream().filter(service -> service.name().equals(name)).findFirst();
    }

    @Override
    public void stop(String name) throws IOException {
        removeStandbyOf(name);
        services.stop(name);
    }

    @Override
    public void remove(String name) throws IOException {
        removeStandbyOf(name);
        services.remove(name);
    }

    private void removeStandbyOf(String name) throws IOException {
        if (name.equals(ROUTER)) {
            services.remove(STANDBY);
        }
    }

    @Override
    public List<Service> installed() throws IOException {
        return services.installed();
    }

    @Override
    public ServiceState state(String name) throws IOException {
        return services.state(name);
    }

    @Override
    public List<String> log(String name, int lines) throws IOException {
        return services.log(name, lines);
    }
}
