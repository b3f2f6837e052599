// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

/**
 * The state of one path to a peer.
 *
 * @param selected whether the routes use it; the last selection remains when all paths are down
 */
public record PathReport(Link link, boolean up, boolean selected, long roundTripMicros, int mtu) {}
