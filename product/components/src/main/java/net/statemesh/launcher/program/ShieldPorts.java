// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.mesh.Mesh;

/** Decides which ports the XDP filter of a control or edge machine inspects. Pure. */
public final class ShieldPorts {
    /** SSH, etcd, the registry, chain gossip, the API server, enrollment, registry tokens and billing. */
    private static final Set<Integer> RESERVED = Set.of(22, 2379, 2380, 5000, 5050, 6443, 7443, 10_280, 10_290);

    private ShieldPorts() {}

    /** Whether the machine's own services need this port, including the mesh and the gateway. */
    public static boolean isReserved(int port) {
        return RESERVED.contains(port) || (port >= Mesh.DEFAULT_PORT && port <= GatewayEndpoint.DEFAULT_PORT);
    }

    /** Returns the router's ports and FIRST-LAST ranges, separated by commas. */
    static String ofRouter(ZoneSettings zone) {
        Map<String, String> settings = zone.toConfigMap().getData();
        return Stream.of("httpsPort", "httpPort", "dnsPort", "udpPorts", "tcpPorts")
                .map(settings::get)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(","));
    }

    /** Ranges omit the kernel's ephemeral ports, where replies from DNS and NTP servers would count as reflections. */
    static Set<Integer> expand(String ports, int firstEphemeral, int lastEphemeral) {
        return Stream.of(ports.split(",", -1))
                .map(each -> each.split("-", -1))
                .flatMap(ends -> IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .filter(port -> ends.length == 1 || port < firstEphemeral || port > lastEphemeral)
                        .boxed())
                .filter(port -> !isReserved(port))
                .collect(Collectors.toSet());
    }
}
