// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.route.AddressRange;

/** Computes the addresses at which routers reach each other: those of their pods, or their mesh addresses. Pure. */
final class PeerRouters {
    private PeerRouters() {}

    static List<InetAddress> of(List<Pod> routers, List<ConfigMap> settings) {
        Stream<String> pods = routers.stream()
                .filter(Replicas::isAlive)
                .map(pod -> pod.getStatus().getPodIP());
        Stream<String> machines = settings.stream()
                .flatMap(map -> Stream.of(RouterMachines.CONTROL_PEERS_KEY, RouterMachines.EDGE_PEERS_KEY)
                        .flatMap(key -> ControlAddresses.parse(map.getData().getOrDefault(key, "")).stream()));
        return Stream.concat(pods, machines)
                .flatMap(text -> AddressRange.parse(text).stream())
                .map(AddressRange::first)
                .toList();
    }
}
