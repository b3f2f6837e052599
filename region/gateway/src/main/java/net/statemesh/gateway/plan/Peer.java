// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.machine.Ipv4Range;

/** A zone with which this one keeps a tunnel. */
public record Peer(String name, Ipv4Range range, GatewayEndpoint gateway) {
    /** Returns whether the two differ at most in the address of the active candidate. */
    public boolean isSameZone(Peer other) {
        return name.equals(other.name) && range.equals(other.range) && gateway.isSameGateway(other.gateway);
    }
}
