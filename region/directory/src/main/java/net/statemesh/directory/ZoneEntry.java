// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.List;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * A zone as the registry describes it.
 *
 * @param region empty for a zone that has not been assigned to one
 * @param ranges its IPv4 ranges; a zone uses the first
 */
public record ZoneEntry(
        String name,
        String region,
        boolean live,
        List<Ipv4Range> ranges,
        @Nullable GatewayEndpoint gateway) {
    public static ZoneEntry of(RegistryEntry entry) {
        return new ZoneEntry(
                entry.name(),
                entry.region(),
                entry.isLive(),
                RegionRanges.of(entry),
                entry.endpoints().stream()
                        .flatMap(text -> GatewayEndpoint.parse(text).stream())
                        .findFirst()
                        .orElse(null));
    }
}
