// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;

/**
 * Who may send through a gateway. Pure.
 *
 * @param nodes the pod ranges by the mesh address of their node
 * @param pods by their address
 * @param fixed the fixed addresses by project
 * @param uids the UIDs of the namespaces that have pods, by project
 */
record Senders(
        Map<Ipv4Range, Ipv4Range> nodes,
        Map<Ipv4Range, Sender> pods,
        Map<String, Ipv4Range> fixed,
        Map<String, String> uids) {
    record Sender(String project, String pod) {}

    /** A node writes its pods' addresses, so they count only within the range that the zone has granted to it. */
    static Senders of(ZoneAddresses zone, List<Node> nodes, List<Pod> pods, List<Namespace> namespaces) {
        Map<String, Ipv4Range> ranges = new HashMap<>();
        nodes.forEach(node -> Optional.ofNullable(node.getSpec())
                .map(spec -> spec.getPodCIDR())
                .flatMap(Ipv4Range::parse)
                .filter(zone::isPodRange)
                .ifPresent(range -> ranges.put(node.getMetadata().getName(), range)));
        Map<String, String> uids = new HashMap<>();
        Map<String, Ipv4Range> fixed = new HashMap<>();
        for (Namespace namespace : namespaces) {
            String name = namespace.getMetadata().getName();
            uids.put(name, Objects.requireNonNullElse(namespace.getMetadata().getUid(), name));
            EgressSettings.fixedAddress(namespace).ifPresent(address -> fixed.put(name, address));
        }
        Map<Ipv4Range, Sender> senders = new HashMap<>();
        Set<Ipv4Range> ambiguous = new HashSet<>();
        for (Pod pod : pods) {
            Ipv4Range range = ranges.get(pod.getSpec().getNodeName());
            Sender sender = new Sender(
                    pod.getMetadata().getNamespace(), pod.getMetadata().getName());
            Ipv4Range address = addressOf(pod).orElse(null);
            if (range != null && address != null && range.contains(address) && uids.containsKey(sender.project())) {
                Sender other = senders.put(address, sender);
                if (other != null && !other.project().equals(sender.project())) {
                    ambiguous.add(address);
                }
            }
        }
        senders.keySet().removeAll(ambiguous);
        uids.keySet().retainAll(senders.values().stream().map(Sender::project).collect(Collectors.toSet()));
        return new Senders(
                ranges.values().stream().distinct().collect(Collectors.toMap(zone::nodeAddressOf, range -> range)),
                senders,
                fixed,
                uids);
    }

    private static Optional<Ipv4Range> addressOf(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .filter(status -> !"Succeeded".equals(status.getPhase()) && !"Failed".equals(status.getPhase()))
                .map(PodStatus::getPodIP)
                .flatMap(EgressSettings::parseAddress);
    }

    Map<String, String> projectsByAddress() {
        return pods.entrySet().stream()
                .collect(Collectors.toMap(
                        pod -> pod.getKey().toString(), pod -> pod.getValue().project()));
    }
}
