// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import net.statemesh.machine.Ipv4Range;

/**
 * Which machines the pods of a node trust, and the limits on their traffic to the Internet.
 *
 * @param address the node's own address, which is always trusted
 * @param trusted further machines that are exempt from ingress policies and may serve DNS and the API
 * @param apiService the address of the Service {@code default/kubernetes}
 * @param allowsSmtp whether pods may connect to TCP port 25 outside the zone
 * @param connectionsPerSecond new flows of each pod to addresses outside the zone; a burst may use the allowance of
 *     ten seconds
 */
public record Perimeter(
        Ipv4Range address, Ipv4Range trusted, Ipv4Range apiService, boolean allowsSmtp, int connectionsPerSecond) {
    public static final int DEFAULT_CONNECTIONS_PER_SECOND = 200;

    public Perimeter {
        if (connectionsPerSecond < 1) {
            throw new IllegalArgumentException("connectionsPerSecond must be positive: " + connectionsPerSecond);
        }
    }

    /** The perimeter in a local zone, whose nodes share one machine and therefore trust each other. */
    public static Perimeter ofLocalZone(Place place) {
        return new Perimeter(
                place.gateway(),
                place.nodes(),
                new Ipv4Range(place.services().first(), Integer.SIZE),
                false,
                DEFAULT_CONNECTIONS_PER_SECOND);
    }
}
