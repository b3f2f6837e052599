// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.region.RegionNames;
import net.statemesh.dns.ServiceNames;
import net.statemesh.dns.ServiceNames.Port;
import org.jspecify.annotations.Nullable;

/** Converts Services and EndpointSlices to DNS names. */
final class ServicesRead {
    private ServicesRead() {}

    /** Removes the cluster IPs, so that names resolve to replicas on nodes that cannot translate Service addresses. */
    static List<Service> headless(Collection<Service> services) {
        return services.stream()
                .map(service -> new ServiceBuilder(service)
                        .editSpec()
                        .withClusterIP(null)
                        .endSpec()
                        .build())
                .toList();
    }

    /** Omits the endpoints on {@code lostNodes}, even if their slices list them as ready. */
    static ServiceNames of(Service service, List<EndpointSlice> slices, Set<String> lostNodes) {
        String address = text(service.getSpec().getClusterIP());
        String remoteName = RegionNames.imported(service, RegionNames.PEER_SERVICE);
        return new ServiceNames(
                remoteName.isEmpty()
                        ? service.getMetadata().getNamespace()
                        : ServiceNames.remoteNamespace(
                                RegionNames.imported(service, RegionNames.PEER_ZONE),
                                RegionNames.imported(service, RegionNames.PEER_PROJECT)),
                remoteName.isEmpty() ? service.getMetadata().getName() : remoteName,
                address.isEmpty() || address.equals("None") ? List.of() : List.of(address),
                "ExternalName".equals(service.getSpec().getType())
                        ? text(service.getSpec().getExternalName())
                        : "",
                service.getSpec().getPorts().stream().map(ServicesRead::port).toList(),
                slices.stream()
                        .flatMap(slice -> endpoints(slice, lostNodes))
                        .distinct()
                        .toList());
    }

    private static Stream<ServiceNames.Endpoint> endpoints(EndpointSlice slice, Set<String> lostNodes) {
        List<Port> ports = slice.getPorts().stream().map(ServicesRead::port).toList();
        return slice.getEndpoints().stream()
                .filter(ServicesRead::isReady)
                .filter(endpoint -> !lostNodes.contains(text(endpoint.getNodeName())))
                .flatMap(endpoint -> endpoint.getAddresses().stream()
                        .map(address -> new ServiceNames.Endpoint(address, text(endpoint.getHostname()), ports)));
    }

    /** An unset condition means ready. */
    private static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }

    private static Port port(ServicePort port) {
        return port(port.getName(), port.getProtocol(), port.getPort());
    }

    private static Port port(EndpointPort port) {
        return port(port.getName(), port.getProtocol(), port.getPort());
    }

    private static Port port(@Nullable String name, @Nullable String protocol, @Nullable Integer number) {
        return new Port(
                text(name),
                Objects.requireNonNullElse(protocol, "TCP").toLowerCase(Locale.ROOT),
                Objects.requireNonNullElse(number, 0));
    }

    private static String text(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }
}
