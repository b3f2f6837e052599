// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.validation.Violation;

/** Allocates the ports of one pool to an application's entrypoints. */
public record PortAllocation(PortPool pool) {

    /**
     * Maps each entrypoint port to a zone port, or omits it if none is free. Existing allocations stay while the zone
     * offers their port. The search starts at an offset derived from the application ID, so that a released port is
     * rarely reused next.
     *
     * @param closed the ports from {@link UdpPortUse#closedTo}
     */
    public Map<String, Integer> allot(
            Application application, Collection<Application> all, ZoneSettings zone, Set<Integer> closed) {
        List<String> wanted = pool.wanted(application.getSpec());
        if (wanted.isEmpty()) {
            return Map.of();
        }
        List<Integer> range = pool.ports(zone.edge());
        Map<String, Integer> allotted = new TreeMap<>(held(application));
        allotted.entrySet().removeIf(each -> !wanted.contains(each.getKey()) || !range.contains(each.getValue()));
        List<Integer> free = new ArrayList<>(range);
        Collections.rotate(free, Objects.hashCode(application.getStatus().id()));
        all.stream().map(this::held).forEach(ports -> free.removeAll(ports.values()));
        free.removeAll(allotted.values());
        free.removeAll(closed);
        wanted.forEach(port -> allotted.computeIfAbsent(port, _ -> free.isEmpty() ? null : free.removeFirst()));
        return allotted;
    }

    /** Returns a violation for each entrypoint without a port, unless the pool is empty. */
    public Stream<Violation> missing(Application application, ZoneSettings zone) {
        String range = pool.range(zone.edge());
        return pool.wanted(application.getSpec()).stream()
                .filter(port -> !held(application).containsKey(port) && !range.isEmpty())
                .map(port -> new Violation(
                        "spec.entrypoints",
                        pool + " " + port,
                        "a free port, but the zone's ports " + range
                                + " are all taken, or were given up by another project within a day; the administrator can widen "
                                + pool.flag(),
                        Reason.HOST_TAKEN));
    }

    private Map<String, Integer> held(Application application) {
        return pool.held(application.state());
    }
}
