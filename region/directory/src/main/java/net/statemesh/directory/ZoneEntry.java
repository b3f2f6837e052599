// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * A zone as the registry describes it.
 *
 * @param region empty for a zone that has not been assigned to one
 * @param ranges its IPv4 ranges; a zone uses the first
 * @param standbys the addresses of the other candidates, which have the keys of {@code gateway}
 */
public record ZoneEntry(
        String name,
        String region,
        boolean live,
        List<Ipv4Range> ranges,
        @Nullable GatewayEndpoint gateway,
        List<Ipv4Range> standbys) {
    public ZoneEntry {
        standbys = GatewayEndpoint.checked(standbys);
    }

    public ZoneEntry(
            String name, String region, boolean live, List<Ipv4Range> ranges, @Nullable GatewayEndpoint gateway) {
        this(name, region, live, ranges, gateway, List.of());
    }

    public static ZoneEntry of(RegistryEntry entry) {
        List<GatewayEndpoint> all = entry.endpoints().stream()
                .flatMap(text -> GatewayEndpoint.parse(text).stream())
                .toList();
        return new ZoneEntry(
                entry.name(),
                entry.region(),
                entry.isLive(),
                RegionRanges.of(entry),
                all.isEmpty() ? null : all.getFirst(),
                all.stream()
                        .skip(1)
                        .filter(other -> other.isSameGateway(all.getFirst()))
                        .map(GatewayEndpoint::address)
                        .toList());
    }

    /** Returns the addresses of all gateway candidates. */
    public List<Ipv4Range> addresses() {
        return Stream.concat(Stream.ofNullable(gateway).map(GatewayEndpoint::address), standbys.stream())
                .distinct()
                .toList();
    }
}
