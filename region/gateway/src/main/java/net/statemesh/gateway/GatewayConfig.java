// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import net.statemesh.gateway.linux.Tunnel;

/**
 * The configuration file of the region service.
 *
 * @param domain the zone's base domain
 * @param chain the JSON-RPC URLs of the chain with the registry
 * @param router {@code HOST:PORT} of the router whose health stands for the zone's
 * @param publicAddresses the addresses for regional DNS; if empty, those in the zone's settings
 * @param mesh the mesh's folder, whose membership names the candidates; empty for a gateway without a mesh
 */
public record GatewayConfig(
        String zone,
        String region,
        String domain,
        List<String> chain,
        Tunnel.Settings tunnel,
        String router,
        List<String> publicAddresses,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String mesh) {
    public GatewayConfig {
        mesh = Objects.requireNonNullElse(mesh, "");
    }

    public GatewayConfig(
            String zone,
            String region,
            String domain,
            List<String> chain,
            Tunnel.Settings tunnel,
            String router,
            List<String> publicAddresses) {
        this(zone, region, domain, chain, tunnel, router, publicAddresses, "");
    }

    String regionalDomain() {
        return region + "." + domain;
    }
}
