// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import net.statemesh.machine.Ipv4Range;

/**
 * Allows traffic with some peers on a port range.
 *
 * @param protocol the IANA number, or 0 for all protocols and ports
 * @param from the lowest port
 * @param to the highest port
 */
public record Rule(Peers peers, int protocol, int from, int to) {
    public static final int MAX_PORT = 65_535;

    public sealed interface Peers {
        /** Any address inside or outside the zone. */
        record Everyone() implements Peers {}

        /** Pods of the groups in a set of {@link PolicyCompiler#sets}. */
        record Pods(long set) implements Peers {}

        /** Addresses outside the zone, and those of its machines. The block never matches a pod. */
        record Outside(Ipv4Range block) implements Peers {}
    }
}
