// SPDX-License-Identifier: Apache-2.0
/**
 * The region service of a zone. It publishes the zone's report, keeps WireGuard tunnels to the gateways of allowed
 * zones, and exchanges pods and Services with them. Start at {@link net.statemesh.gateway.RegionService}.
 */
@NullMarked
package net.statemesh.gateway;

import org.jspecify.annotations.NullMarked;
