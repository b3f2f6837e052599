// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.election;

/**
 * What a candidate knows about itself.
 *
 * @param ready whether it has read the zone's permissions
 * @param healthy whether it follows the API server, can configure its kernel and has the active gateway's state
 * @param silent whether it has tunnels, and none of them receives anything
 * @param missed whether other zones report that they have lost this zone
 */
public record Fitness(boolean ready, boolean healthy, boolean silent, boolean missed) {}
