// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.machine.Ipv4Range;

/**
 * Computes the routes to the pods of other nodes. A node's claims are checked, so that it cannot attract other nodes'
 * traffic. Its pod range must have the size of ours, lie in the zone, and not overlap ours or an older node's. Its
 * address must be in the node range.
 */
final class Routes {
    private Routes() {}

    /** This node's name, pod range and address. */
    record Place(String node, Ipv4Range podRange, Ipv4Range address) {
        static Place of(String node, String podCidr, String address) {
            return new Place(node, Ipv4Range.of(podCidr), Ipv4Range.of(address));
        }

        private boolean isPlausible(Ipv4Range range, Ipv4Range via) {
            return range.prefix() == podRange.prefix()
                    && ZoneRanges.ofZone(podRange).contains(range)
                    && !podRange.overlaps(range)
                    && ZoneRanges.ofNodes(address).contains(via)
                    && !address.equals(via);
        }
    }

    /** Maps each other node's pod range to that node's address. */
    static Map<String, String> to(List<Node> nodes, Place self) {
        Map<String, String> routes = new TreeMap<>();
        List<Ipv4Range> taken = new ArrayList<>();
        for (Node node : oldestFirst(nodes)) {
            Optional<Ipv4Range> range = Optional.ofNullable(
                            node.getSpec() == null ? null : node.getSpec().getPodCIDR())
                    .flatMap(Ipv4Range::parse);
            Optional<String> via = internalAddress(node);
            Optional<Ipv4Range> address = via.flatMap(Ipv4Range::parse);
            if (range.isPresent()
                    && address.isPresent()
                    && !node.getMetadata().getName().equals(self.node())
                    && self.isPlausible(range.get(), address.get())
                    && taken.stream().noneMatch(range.get()::overlaps)) {
                taken.add(range.get());
                routes.put(node.getSpec().getPodCIDR(), via.get());
            }
        }
        return routes;
    }

    private static List<Node> oldestFirst(List<Node> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparing((Node node) -> Optional.ofNullable(
                                        node.getMetadata().getCreationTimestamp())
                                .orElse(""))
                        .thenComparing(node -> node.getMetadata().getName()))
                .toList();
    }

    private static Optional<String> internalAddress(Node node) {
        return node.getStatus() == null
                ? Optional.empty()
                : node.getStatus().getAddresses().stream()
                        .filter(a -> "InternalIP".equals(a.getType()))
                        .map(NodeAddress::getAddress)
                        .findFirst();
    }
}
