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
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.validation.Violation;

/** Which of the zone's ports the UDP entrypoints of an application have. */
public final class UdpPorts {
    private UdpPorts() {}

    /** In a zone where no port rests. */
    public static Map<String, Integer> allot(Application application, Collection<Application> all, ZoneSettings zone) {
        return allot(application, all, zone, Set.of());
    }

    /**
     * By the entrypoint's own port; one for which none is left is missing. What it has it keeps. The search for a new one begins at a place that
     * its id gives, so that a port which its project has just given up is seldom the next to be given out.
     *
     * @param closed as {@link UdpPortUse#closedTo} its project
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

    /** Of entrypoints that have got none. */
    public static Stream<Violation> missing(Application application, ZoneSettings zone) {
        return wanted(application)
                .filter(port -> !held(application).containsKey(port)
                        && !zone.edge().udpPorts().isEmpty())
                .map(port -> new Violation(
                        "spec.entrypoints",
                        "UDP " + port,
                        "none more: the zone's ports " + zone.edge().udpPorts()
                                + " are all taken, or were given up by another project within a day; its administrator widens --udp-ports",
                        Reason.HOST_TAKEN));
    }

    private static Stream<String> wanted(Application application) {
        return application.getSpec().entrypoints().stream()
                .filter(entrypoint -> entrypoint.speaks() == Entrypoint.Protocol.UDP)
                .map(entrypoint -> String.valueOf(entrypoint.port()));
    }

    static Map<String, Integer> held(Application application) {
        return Objects.requireNonNullElse(application.getStatus(), ApplicationStatus.NONE)
                .udpPorts();
    }
}
