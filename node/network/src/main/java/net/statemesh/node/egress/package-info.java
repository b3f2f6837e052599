// SPDX-License-Identifier: Apache-2.0
/**
 * Sends the Internet traffic of pods through the zone. Nodes run {@code ZoneEgress}, and gateways
 * {@code EgressGateway}.
 *
 * <p>The traffic travels in VXLAN-GPE inside the mesh, because WireGuard accepts Internet addresses from only one peer
 * of an interface. A gateway compares the inner source with the outer one, which WireGuard has authenticated.
 */
@NullMarked
package net.statemesh.node.egress;

import org.jspecify.annotations.NullMarked;
