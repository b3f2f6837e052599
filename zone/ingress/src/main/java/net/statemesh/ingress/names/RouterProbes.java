// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.names;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.ZoneSettings;
import net.statemesh.machine.TcpProbe;
import org.jspecify.annotations.Nullable;

/**
 * Keeps machines whose router is down out of DNS responses. Each router probes for itself, so this works
 * without the API. One thread probes, which blocks, and any thread may read the result.
 */
final class RouterProbes {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final int API_PORT = 6443;

    private volatile List<String> down = List.of();

    /** Probes the machines if the zone serves its own DNS, and returns the time until the next call. */
    Duration probe(@Nullable ZoneSettings zone, List<String> control) {
        down = zone == null || zone.edge().dnsPort() == 0 ? List.of() : findDown(zone, control);
        return INTERVAL;
    }

    /** The probes run at once, so that lost machines do not delay the result. A single machine is always listed. */
    private static List<String> findDown(ZoneSettings zone, List<String> control) {
        RouterMachines machines = zone.machines();
        // Beside edge machines, control machines are listed only for their API, and a firewall may hide their routers.
        Map<String, Integer> ports = new HashMap<>();
        if (control.size() > 1) {
            control.forEach(address -> ports.put(address, machines == null ? zone.httpsPort() : API_PORT));
        }
        if (machines != null && machines.edge().size() > 1) {
            machines.edge().forEach(address -> ports.put(address, zone.httpsPort()));
        }
        Set<String> failed = ConcurrentHashMap.newKeySet();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ports.forEach((address, port) -> threads.execute(() -> {
                if (!TcpProbe.accepts(address, port)) {
                    failed.add(address);
                }
            }));
        }
        return List.copyOf(failed);
    }

    /** If all addresses seem to be down, the probes are more likely wrong, and all are returned. */
    List<String> reachable(List<String> addresses) {
        List<String> up =
                addresses.stream().filter(Predicate.not(down::contains)).toList();
        return up.isEmpty() ? addresses : up;
    }
}
