// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.List;

/**
 * Everything that the gateway's kernel lets through.
 *
 * @param served the local applications that their partner zone's routers may reach
 */
public record Forwarding(
        List<Peer> peers, List<ProjectLinks.Link> links, List<Offer.Failover> served, RelayPorts relays) {}
