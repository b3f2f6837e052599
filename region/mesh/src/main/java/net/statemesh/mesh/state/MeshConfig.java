// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.state;

import java.util.List;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.ZoneKey;

/**
 * What a machine learns when it joins.
 *
 * @param meshRange the addresses of all members
 * @param podRange the addresses of all pods of the zone; beyond the two ranges, the mesh routes only pod traffic to
 *     other zones
 * @param controlEndpoints the first control machines to contact; the membership names the others
 * @param port the first of the ports that this machine binds
 */
public record MeshConfig(
        String name,
        Ipv4Range address,
        Ipv4Range meshRange,
        Ipv4Range podRange,
        ZoneKey zoneKey,
        List<Endpoint> controlEndpoints,
        int port) {
    private static final int MAX_PORT = 65_500;

    public MeshConfig {
        if (name == null || !DnsNames.isName(name)) {
            throw new IllegalArgumentException("name '" + name + "' must be a DNS name in lower case");
        }
        if (address == null || meshRange == null || podRange == null || zoneKey == null || controlEndpoints == null) {
            throw new IllegalArgumentException(
                    "address, meshRange, podRange, zoneKey and controlEndpoints must be set");
        }
        if (address.prefix() != Integer.SIZE || !meshRange.contains(address)) {
            throw new IllegalArgumentException("address " + address + " must be a single address in " + meshRange);
        }
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("port " + port + " must be between 1 and " + MAX_PORT);
        }
        controlEndpoints = List.copyOf(controlEndpoints);
    }

    /** Returns the mesh and pod addresses as disjoint ranges. */
    public List<Ipv4Range> ranges() {
        if (meshRange.overlaps(podRange)) {
            return List.of(meshRange.contains(podRange) ? meshRange : podRange);
        }
        return List.of(meshRange, podRange);
    }

    public boolean covers(Ipv4Range range) {
        return meshRange.contains(range) || podRange.contains(range);
    }
}
