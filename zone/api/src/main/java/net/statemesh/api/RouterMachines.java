// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;
import java.util.Map;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * The public addresses of the machines that run routers, in a zone that has edge machines. The zone maintains these
 * keys of its ConfigMap itself.
 */
public record RouterMachines(List<String> control, List<String> edge) {
    /** The key of the public addresses of the edge machines that have finished joining. */
    public static final String EDGE_KEY = "edgeMachines";

    /** The key of the mesh addresses of those edge machines. */
    public static final String EDGE_PEERS_KEY = "edgeRouterPeers";

    /** The key of the mesh addresses of the control machines. */
    public static final String CONTROL_PEERS_KEY = "routerPeers";

    public RouterMachines {
        control = List.copyOf(control);
        edge = List.copyOf(edge);
    }

    static @Nullable RouterMachines from(Map<String, String> data) {
        List<String> edge = addresses(data, EDGE_KEY);
        return edge.isEmpty() ? null : new RouterMachines(addresses(data, ControlAddresses.KEY), edge);
    }

    private static List<String> addresses(Map<String, String> data, String key) {
        List<String> addresses = ControlAddresses.parse(data.getOrDefault(key, ""));
        if (addresses.stream()
                .anyMatch(text -> text.contains("/") || Ipv4Range.parse(text).isEmpty())) {
            throw new IllegalArgumentException(key + " must be IPv4 addresses: " + data.get(key));
        }
        return addresses;
    }
}
