// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import net.statemesh.datapath.policy.PodGroup;
import net.statemesh.machine.Ipv4Range;

/**
 * Derives {@link PodGroup}s from pods and from the EndpointSlices that list this zone's pods. {@link RemotePods} reads
 * those of other zones.
 */
public final class ZonePods {
    /**
     * With the value {@link #POD_GROUPS}, this label marks the EndpointSlices that belong to no Service and carry the
     * labels of their pods.
     */
    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

    private static final String POD_GROUPS = "pod-groups";

    private ZonePods() {}

    /** Returns the slices that list pod groups rather than Service endpoints. */
    public static List<EndpointSlice> members(Collection<EndpointSlice> slices) {
        return slices.stream().filter(ZonePods::listsPods).toList();
    }

    static boolean listsPods(EndpointSlice slice) {
        return slice.getMetadata().getLabels() != null
                && POD_GROUPS.equals(slice.getMetadata().getLabels().get(MANAGED_BY));
    }

    static PodGroup group(Pod pod, String address) {
        return new PodGroup(pod.getMetadata().getNamespace(), labels(pod), ports(pod), Set.of(address));
    }

    static SortedMap<String, String> labels(Pod pod) {
        return new TreeMap<>(Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of()));
    }

    /** Returns the named ports, with keys such as {@code TCP/web}. */
    static SortedMap<String, Integer> ports(Pod pod) {
        SortedMap<String, Integer> ports = new TreeMap<>();
        pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getName() != null)
                .forEach(port -> ports.put(
                        Objects.requireNonNullElse(port.getProtocol(), "TCP") + "/" + port.getName(),
                        port.getContainerPort()));
        return ports;
    }

    static PodGroup group(EndpointSlice slice) {
        SortedMap<String, String> labels = new TreeMap<>(slice.getMetadata().getLabels());
        labels.remove(MANAGED_BY);
        SortedMap<String, Integer> ports = new TreeMap<>();
        for (EndpointPort port : slice.getPorts()) {
            ports.put(port.getProtocol() + "/" + port.getName(), port.getPort());
        }
        Set<String> addresses = new HashSet<>();
        slice.getEndpoints().forEach(endpoint -> addresses.addAll(endpoint.getAddresses()));
        addresses.removeIf(address -> Ipv4Range.parse(address).isEmpty());
        return new PodGroup(slice.getMetadata().getNamespace(), labels, ports, addresses);
    }

    /** A slice can still list the previous owner of a local address. */
    static PodGroup without(Set<String> local, PodGroup group) {
        if (Collections.disjoint(local, group.addresses())) {
            return group;
        }
        Set<String> addresses = new HashSet<>(group.addresses());
        addresses.removeAll(local);
        return new PodGroup(group.namespace(), group.labels(), group.ports(), addresses);
    }
}
