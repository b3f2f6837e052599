// SPDX-License-Identifier: Apache-2.0
/** Sends the Internet traffic of pods through the zone. Nodes run {@code ZoneEgress}, and gateways {@code EgressGateway}. */
@NullMarked
package net.statemesh.node.egress;

import org.jspecify.annotations.NullMarked;
