// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import java.util.List;
import net.statemesh.gateway.linux.Tunnel;

/**
 * The configuration file of the region service.
 *
 * @param domain the zone's base domain
 * @param chain the JSON-RPC URLs of the chain with the registry
 * @param router {@code HOST:PORT} of the router whose health stands for the zone's
 * @param publicAddresses the addresses for regional DNS; if empty, those in the zone's settings
 */
public record GatewayConfig(
        String zone,
        String region,
        String domain,
        List<String> chain,
        Tunnel.Settings tunnel,
        String router,
        List<String> publicAddresses) {
    String regionalDomain() {
        return region + "." + domain;
    }
}
