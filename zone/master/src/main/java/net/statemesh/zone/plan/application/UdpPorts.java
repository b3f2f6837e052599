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
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.validation.Violation;

/** Allocates the zone's UDP ports to an application's UDP entrypoints. */
public final class UdpPorts {
    private UdpPorts() {}

    public static Map<String, Integer> allot(Application application, Collection<Application> all, ZoneSettings zone) {
        return allot(application, all, zone, Set.of());
    }

    /**
     * Maps each entrypoint port to a zone port, or omits it if none is free. Existing allocations stay while the zone
     * offers their port. The search starts at an offset derived from the application ID, so that a released port is
     * rarely reused next.
     *
     * @param closed the ports from {@link UdpPortUse#closedTo}
     */
    public static Map<String, Integer> allot(
            Application application, Collection<Application> all, ZoneSettings zone, Set<Integer> closed) {
        List<String> wanted = wanted(application).toList();
        if (wanted.isEmpty()) {
            return Map.of();
        }
        List<Integer> range = zone.edge().everyUdpPort();
        Map<String, Integer> allotted = new TreeMap<>(held(application));
        allotted.entrySet().removeIf(each -> !wanted.contains(each.getKey()) || !range.contains(each.getValue()));
        List<Integer> free = new ArrayList<>(range);
        Collections.rotate(free, Objects.hashCode(application.getStatus().id()));
        all.stream().map(UdpPorts::held).forEach(ports -> free.removeAll(ports.values()));
        free.removeAll(allotted.values());
        free.removeAll(closed);
        wanted.forEach(port -> allotted.computeIfAbsent(port, _ -> free.isEmpty() ? null : free.removeFirst()));
        return allotted;
    }

    /** Returns a violation for each entrypoint without a port, unless the zone has no UDP ports at all. */
    public static Stream<Violation> missing(Application application, ZoneSettings zone) {
        return wanted(application)
                .filter(port -> !held(application).containsKey(port)
                        && !zone.edge().udpPorts().isEmpty())
                .map(port -> new Violation(
                        "spec.entrypoints",
                        "UDP " + port,
                        "a free port, but the zone's ports " + zone.edge().udpPorts()
                                + " are all taken, or were given up by another project within a day; the administrator can widen --udp-ports",
                        Reason.HOST_TAKEN));
    }

    private static Stream<String> wanted(Application application) {
        return application.getSpec().entrypoints().stream()
                .filter(entrypoint -> entrypoint.speaks() == Entrypoint.Protocol.UDP)
                .map(entrypoint -> String.valueOf(entrypoint.port()));
    }

    static Map<String, Integer> held(Application application) {
        return application.state().udpPorts();
    }
}
