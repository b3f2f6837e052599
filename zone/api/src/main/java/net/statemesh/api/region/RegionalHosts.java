// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.region;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;

/**
 * The host names that fail over between two zones. The region service writes them, and routers serve them.
 *
 * @param domain {@code REGION.DOMAIN}, or empty in a zone without a region
 * @param nameServers the addresses of the name servers of this zone and its peers
 * @param proofs the values of the pending ACME challenges of this zone and its peers
 * @param hosts by host name
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RegionalHosts(String domain, List<String> nameServers, List<String> proofs, Map<String, Host> hosts) {
    /** The name of the ConfigMap in the system namespace, and of its only key, which holds this record as JSON. */
    public static final String CONFIG_MAP = "regional-hosts";

    public static final RegionalHosts NONE = new RegionalHosts("", List.of(), List.of(), Map.of());

    /**
     * A regional host name of a local application.
     *
     * @param addresses the router addresses that DNS returns for the name
     * @param relays how to reach the replicas in the other zone
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Host(String project, String application, List<String> addresses, List<Relay> relays) {}

    /** A port of the zone's gateway that leads to {@code targetPort} of one remote replica. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Relay(String address, int port, int targetPort) {}
}
