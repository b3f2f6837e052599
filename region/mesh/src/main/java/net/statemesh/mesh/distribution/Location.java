// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import net.statemesh.mesh.membership.Endpoint;

/**
 * Where a member's direct interface can be reached. It is only a hint, because WireGuard authenticates every packet.
 *
 * @param observed the source of its packets at a control machine
 * @param local its address in its own network, as it reported it
 */
public record Location(Endpoint observed, Endpoint local) {}
