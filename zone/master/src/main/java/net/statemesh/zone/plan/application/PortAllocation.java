// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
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
    /** This counts the ports in quarantine too, or a project could exhaust the pool by releasing and taking ports. */
    private static final int MAX_TCP_PORTS_PER_PROJECT = 10;

    /** Returns the ports that a project cannot take: those in quarantine for others, and those beyond its share. */
    public Set<Integer> withheldFrom(String project, UdpPortUse use, ZoneSettings zone) {
        Set<Integer> withheld = new HashSet<>(use.closedTo(project).keySet());
        if (pool == PortPool.TCP) {
            List<Integer> range = pool.ports(zone.edge());
            long owned = range.stream()
                    .flatMap(port -> Stream.ofNullable(use.ports().get(port)))
                    .filter(each -> each.project().equals(project))
                    .count();
            range.stream()
                    .filter(port -> !use.ports().containsKey(port))
                    .skip(Math.max(0, MAX_TCP_PORTS_PER_PROJECT - owned))
                    .forEach(withheld::add);
        }
        return withheld;
    }

    /**
     * Maps each entrypoint port to a zone port, or omits it if none is free. Existing allocations stay while the zone
     * offers their port. The search starts at an offset derived from the application ID, so that a released port is
     * rarely reused next.
     *
     * @param closed the ports from {@link #withheldFrom}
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
        return Collections.unmodifiableMap(allotted);
    }

    /** Returns a violation for each entrypoint without a port, unless the pool is empty. */
    public Stream<Violation> missing(Application application, ZoneSettings zone) {
        String range = pool.range(zone.edge());
        return pool.wanted(application.getSpec()).stream()
                .filter(port -> !held(application).containsKey(port) && !range.isEmpty())
                .map(port -> new Violation(
                        "spec.entrypoints",
                        pool + " " + port,
                        "a free port, but "
                                + (pool == PortPool.TCP
                                        ? "the project has its " + MAX_TCP_PORTS_PER_PROJECT + " ports, or "
                                        : "")
                                + "the zone's ports " + range
                                + " are all taken, or were given up by another project within a day; the administrator can widen "
                                + pool.flag(),
                        Reason.HOST_TAKEN));
    }

    private Map<String, Integer> held(Application application) {
        return pool.held(application.state());
    }
}
