// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.LocalNames;
import net.statemesh.launcher.folder.ZoneRecord;

/**
 * What the pods of a local zone may reach on the host.
 *
 * @param router the address at which the zone's router listens
 * @param tcp the router's TCP ports and port ranges
 * @param udp the router's UDP ports and port ranges
 * @param isLocal whether the zone is closed to other machines
 */
public record OpenPorts(String router, List<String> tcp, List<String> udp, int api, boolean isLocal) {
    public static OpenPorts of(ZoneRecord zone, EdgeSettings edge, String router) {
        return new OpenPorts(
                router,
                configured(zone.httpsPort(), edge.dnsPort(), edge.tcpPorts(), zone.httpPort()),
                configured(zone.httpsPort(), edge.dnsPort(), edge.udpPorts()),
                zone.apiPort(),
                LocalNames.isLocal(zone.domain()));
    }

    private static List<String> configured(Object... ports) {
        return Stream.of(ports)
                .map(String::valueOf)
                .filter(port -> !port.isEmpty() && !port.equals("0"))
                .toList();
    }
}
