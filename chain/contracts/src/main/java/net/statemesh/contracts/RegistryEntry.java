// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.math.BigInteger;
import java.util.List;
import net.statemesh.evm.type.Address;

/**
 * A region or a zone in the registry.
 *
 * @param region empty for a region, and for an adopted zone that has not been assigned to one
 * @param isLive false while it is planned; a region is live if one of its zones is
 */
public record RegistryEntry(
        String name, String region, Address owner, boolean isLive, List<String> endpoints, List<Range> ranges) {
    public RegistryEntry {
        endpoints = List.copyOf(endpoints);
        ranges = List.copyOf(ranges);
    }

    /** Regions and zones have separate namespaces. */
    public enum Kind {
        REGION(0),
        ZONE(1);

        final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    /** An IPv6 prefix. IPv4 prefixes are mapped into {@code ::ffff:0:0/96}. */
    public record Range(BigInteger network, int prefixBits) {}
}
