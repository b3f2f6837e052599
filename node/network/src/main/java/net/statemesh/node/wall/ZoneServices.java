// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.datapath.service.Target;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/** Converts Services and EndpointSlices to the datapath's ports and targets. */
final class ZoneServices {
    private static final Map<String, Integer> PROTOCOLS = Map.of("TCP", 6, "UDP", 17);
    private static final int STICKY_SECONDS = 10_800;

    private ZoneServices() {}

    /**
     * Returns a Service's TCP and UDP ports and node ports, or none if it has no cluster IP.
     *
     * @param lostNodes the nodes whose endpoints are omitted
     * @param localPods this node's pod range
     */
    static List<net.statemesh.datapath.service.ServicePort> of(
            Service service, List<EndpointSlice> slices, Set<String> lostNodes, Ipv4Range localPods) {
        String address = service.getSpec().getClusterIP();
        if (address == null || Ipv4Range.parse(address).isEmpty()) {
            return List.of();
        }
        List<net.statemesh.datapath.service.ServicePort> found = new ArrayList<>();
        for (ServicePort port : service.getSpec().getPorts()) {
            Integer protocol = PROTOCOLS.get(protocol(port.getProtocol()));
            if (protocol != null) {
                var own = new net.statemesh.datapath.service.ServicePort(
                        address, port.getPort(), protocol, stickySeconds(service), targets(port, slices, lostNodes));
                found.add(
                        "Local".equals(service.getSpec().getInternalTrafficPolicy())
                                ? new net.statemesh.datapath.service.ServicePort(
                                        address,
                                        port.getPort(),
                                        protocol,
                                        own.stickySeconds(),
                                        targets(port, within(localPods, slices), lostNodes))
                                : own);
                if (port.getNodePort() != null && port.getNodePort() > 0) {
                    found.add(own.atEveryNode(port.getNodePort()));
                }
            }
        }
        return Collections.unmodifiableList(found);
    }

    private static List<EndpointSlice> within(Ipv4Range range, List<EndpointSlice> slices) {
        Predicate<String> isInside =
                address -> Ipv4Range.parse(address).filter(range::contains).isPresent();
        return slices.stream()
                .map(slice -> slice.edit()
                        .removeMatchingFromEndpoints(endpoint -> !endpoint.hasMatchingAddress(isInside))
                        .build())
                .toList();
    }

    /** Returns the ready endpoints, or else the terminating ones that still serve. */
    static List<Target> targets(ServicePort port, List<EndpointSlice> slices, Set<String> lostNodes) {
        List<Target> ready = targets(port, slices, lostNodes, ZoneServices::isReady);
        return ready.isEmpty() ? targets(port, slices, lostNodes, ZoneServices::isTerminatingButServing) : ready;
    }

    private static List<Target> targets(
            ServicePort port, List<EndpointSlice> slices, Set<String> lostNodes, Predicate<EndpointConditions> which) {
        List<Target> found = new ArrayList<>();
        for (EndpointSlice slice : slices) {
            for (EndpointPort each : slice.getPorts()) {
                if (each.getPort() != null
                        && text(each.getName()).equals(text(port.getName()))
                        && protocol(each.getProtocol()).equals(protocol(port.getProtocol()))) {
                    for (Endpoint endpoint : slice.getEndpoints()) {
                        if (!lostNodes.contains(text(endpoint.getNodeName()))
                                && which.test(Objects.requireNonNullElseGet(
                                        endpoint.getConditions(), EndpointConditions::new))) {
                            endpoint.getAddresses().stream()
                                    .filter(address -> Ipv4Range.parse(address).isPresent())
                                    .map(address -> new Target(address, each.getPort()))
                                    .forEach(found::add);
                        }
                    }
                }
            }
        }
        // Sorting gives equal sets the same content ID.
        return found.stream()
                .distinct()
                .sorted(Comparator.comparing(Target::address).thenComparingInt(Target::port))
                .toList();
    }

    /** An unset condition means ready. */
    private static boolean isReady(EndpointConditions conditions) {
        return !Boolean.FALSE.equals(conditions.getReady());
    }

    private static boolean isTerminatingButServing(EndpointConditions conditions) {
        return Boolean.TRUE.equals(conditions.getServing()) && Boolean.TRUE.equals(conditions.getTerminating());
    }

    private static int stickySeconds(Service service) {
        if (!"ClientIP".equals(service.getSpec().getSessionAffinity())) {
            return 0;
        }
        var config = service.getSpec().getSessionAffinityConfig();
        Integer seconds = config == null || config.getClientIP() == null
                ? null
                : config.getClientIP().getTimeoutSeconds();
        return Objects.requireNonNullElse(seconds, STICKY_SECONDS);
    }

    private static String protocol(@Nullable String protocol) {
        return Objects.requireNonNullElse(protocol, "TCP");
    }

    private static String text(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }
}
