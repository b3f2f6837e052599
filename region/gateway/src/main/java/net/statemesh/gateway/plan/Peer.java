// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.machine.Ipv4Range;

/** A zone with which this one keeps a tunnel. */
public record Peer(String name, Ipv4Range range, GatewayEndpoint gateway) {}
