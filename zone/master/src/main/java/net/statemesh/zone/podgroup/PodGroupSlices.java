// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.podgroup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import net.statemesh.machine.Ipv4Range;

/**
 * Groups the pods of a namespace by their labels and named ports, as EndpointSlices that belong to no Service. Pure.
 */
final class PodGroupSlices {
    static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    static final String MANAGER = "pod-groups";

    /** The API server's limit for one slice. */
    static final int MAX_ENDPOINTS = 1000;

    /** A slice with this label would become part of that Service. */
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private static final int GROUP_NAME_LENGTH = ("pods-" + new UUID(0, 0)).length();

    private PodGroupSlices() {}

    /** All that a network policy can tell about a pod. */
    record Member(Group group, String address) {}

    record Group(SortedMap<String, String> labels, List<EndpointPort> ports) {
        String name() {
            List<String> named = ports.stream()
                    .map(port -> port.getName() + "=" + port.getPort() + "/" + port.getProtocol())
                    .toList();
            return "pods-" + UUID.nameUUIDFromBytes((labels.toString() + named).getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Empty for a pod without an address of its own. A finished pod still shows an address that another pod may have by
     * now.
     */
    static Optional<Member> member(Pod pod) {
        PodStatus status = pod.getStatus();
        if (status == null
                || status.getPodIP() == null
                || "Succeeded".equals(status.getPhase())
                || "Failed".equals(status.getPhase())
                || Boolean.TRUE.equals(pod.getSpec().getHostNetwork())) {
            return Optional.empty();
        }
        SortedMap<String, String> labels = new TreeMap<>(pod.getMetadata().getLabels());
        labels.remove(SERVICE_NAME);
        labels.put(MANAGED_BY, MANAGER);
        return Ipv4Range.parse(status.getPodIP())
                .map(address -> new Member(new Group(labels, ports(pod)), address.toString()));
    }

    /** The name of the group that a slice belongs to. */
    static String groupOf(EndpointSlice slice) {
        String name = slice.getMetadata().getName();
        return name.substring(0, Math.min(name.length(), GROUP_NAME_LENGTH));
    }

    static List<EndpointSlice> of(String namespace, List<Pod> pods) {
        Map<Group, Set<String>> groups = new HashMap<>();
        pods.stream()
                .flatMap(pod -> member(pod).stream())
                .forEach(member -> groups.computeIfAbsent(member.group(), _ -> new TreeSet<>())
                        .add(member.address()));
        List<EndpointSlice> slices = new ArrayList<>();
        groups.forEach((group, addresses) -> split(namespace, group, "", List.copyOf(addresses), slices));
        return slices;
    }

    /** Splits by the low bits of the address, so that one new pod does not shift others between slices. */
    private static void split(
            String namespace, Group group, String bits, List<String> addresses, List<EndpointSlice> slices) {
        if (addresses.size() > MAX_ENDPOINTS) {
            addresses.stream()
                    .collect(Collectors.groupingBy(
                            address -> (Ipv4Range.of(address).first() >>> bits.length()) & 1))
                    .forEach((bit, half) -> split(namespace, group, bits + bit, half, slices));
            return;
        }
        EndpointSliceBuilder slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(group.name() + bits)
                .withLabels(group.labels())
                .endMetadata()
                .withAddressType("IPv4")
                .withPorts(group.ports());
        addresses.forEach(
                address -> slice.addNewEndpoint().withAddresses(address).endEndpoint());
        slices.add(slice.build());
    }

    /**
     * Containers may repeat a port name, but a slice may not. The last one counts, as it does on the pod's own node.
     */
    private static List<EndpointPort> ports(Pod pod) {
        Map<String, EndpointPort> byName = new TreeMap<>();
        pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getName() != null)
                .forEach(port -> byName.put(
                        port.getName(),
                        new EndpointPortBuilder()
                                .withName(port.getName())
                                .withPort(port.getContainerPort())
                                .withProtocol(Objects.requireNonNullElse(port.getProtocol(), "TCP"))
                                .build()));
        return List.copyOf(byName.values());
    }
}
