// SPDX-License-Identifier: Apache-2.0
/**
 * Protects an operator's machine and its networks from pods and from other operators.
 *
 * <p>The mesh authenticates source addresses, so control machines are trusted by their part of the zone's range. A list
 * in the API would be unavailable during an outage. Outbound limits are in eBPF, because {@code nft flush ruleset}
 * would remove them from nftables.
 */
@NullMarked
package net.statemesh.node.host;

import org.jspecify.annotations.NullMarked;
