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
 * Which route leads to the pods of each other node. Pure. What a node says about itself is believed only as far as it could be true: a
 * pod range as large as our own and beside it, an address beside our own, and nothing that a node had before it. Otherwise one node
 * could draw the traffic of all others to itself.
 */
final class Routes {
    private Routes() {}

    /**
     * This node's own place in the network.
     *
     * @param podRange from which its pods get addresses
     * @param address of the node itself
     */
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

    /** Pod range to the address of the node that has it, for all nodes but this one. */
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
