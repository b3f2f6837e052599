// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.route.AddressRange;
import org.jspecify.annotations.Nullable;

/** Computes the addresses of healthy routers: their nodes' external IPs, or else the internal ones. Pure. */
final class HealthyRouters {
    private HealthyRouters() {}

    /** Returns all routers if none looks healthy, because wrong health data is then likelier than a total outage. */
    static List<InetAddress> of(List<Pod> routers, Function<String, @Nullable Node> nodes) {
        List<InetAddress> healthy = new ArrayList<>();
        List<InetAddress> all = new ArrayList<>();
        for (Pod router : routers) {
            Node node = nodes.apply(String.valueOf(router.getSpec().getNodeName()));
            if (node != null) {
                all.addAll(addresses(node));
                if (Replicas.isAlive(router) && Replicas.isReady(router) && NodeLife.of(node) != NodeLife.DEAD) {
                    healthy.addAll(addresses(node));
                }
            }
        }
        return (healthy.isEmpty() ? all : healthy).stream().distinct().toList();
    }

    private static List<InetAddress> addresses(Node node) {
        List<InetAddress> external = addresses(node, "ExternalIP");
        return external.isEmpty() ? addresses(node, "InternalIP") : external;
    }

    private static List<InetAddress> addresses(Node node, String type) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getAddresses().stream())
                .filter(address -> type.equals(address.getType()))
                .flatMap(address -> AddressRange.parse(address.getAddress()).stream())
                .map(AddressRange::first)
                .toList();
    }
}
