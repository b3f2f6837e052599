// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.machine.Ipv4Range;

/** Allocates the address ranges of a region's zones. Pure. */
public final class RegionRanges {
    /**
     * The pool of a region without ranges of its own. It avoids the default range of a zone and the ranges of local
     * zones.
     */
    static final Ipv4Range DEFAULT_POOL = Ipv4Range.of("10.128.0.0/9");
    /** A zone of this size holds 764 nodes. */
    private static final int ZONE_PREFIX = 14;

    private static final int MAPPED_BITS = 96;
    private static final BigInteger MAPPED = BigInteger.valueOf(0xffff);

    private RegionRanges() {}

    /**
     * Returns a zone's registered range, else the wanted one, else the first free one. Throws if the first two differ,
     * or the range overlaps another zone of the region.
     *
     * @param avoided further ranges to skip, only when searching for a free one
     */
    public static Ipv4Range choose(
            ZoneRegistry registry, String region, String zone, Optional<Ipv4Range> wanted, List<Ipv4Range> avoided) {
        Optional<Ipv4Range> registered =
                registry.zone(zone).flatMap(entry -> of(entry).stream().findFirst());
        if (registered.isPresent() && wanted.isPresent() && !registered.equals(wanted)) {
            throw RegionErrors.error(
                    RegionErrors.RANGE,
                    "Zone " + zone + " is registered with the range " + registered.get() + ", not " + wanted.get()
                            + ".",
                    "use the registered range",
                    "or change it as the region's owner: statemesh chain zones update " + zone + " --range "
                            + wanted.get());
        }
        Optional<Ipv4Range> fixed = registered.or(() -> wanted);
        List<Ipv4Range> used = new ArrayList<>(avoided);
        for (ZoneEntry other : registry.entriesIn(region)) {
            if (!other.name().equals(zone)) {
                fixed.ifPresent(range -> requireDisjoint(range, other));
                used.addAll(other.ranges());
            }
        }
        List<Ipv4Range> pools = registry.region(region)
                .map(RegionRanges::of)
                .filter(own -> !own.isEmpty())
                .orElse(List.of(DEFAULT_POOL));
        return fixed.or(() -> firstFree(pools, used))
                .orElseThrow(() -> RegionErrors.error(
                        RegionErrors.RANGE,
                        "Region " + region + " has no free /" + ZONE_PREFIX + " left in " + pools + ".",
                        "name a free range for the zone",
                        "or extend the region: statemesh chain regions update " + region + " --range CIDR"));
    }

    private static void requireDisjoint(Ipv4Range range, ZoneEntry other) {
        other.ranges().stream().filter(range::overlaps).findFirst().ifPresent(taken -> {
            throw RegionErrors.error(
                    RegionErrors.RANGE,
                    "The range " + range + " overlaps " + taken + " of zone " + other.name() + " in region "
                            + other.region() + ".",
                    "for a new zone, leave out the range to get a free one",
                    "statemesh regions info " + other.region() + " -o wide");
        });
    }

    private static Optional<Ipv4Range> firstFree(List<Ipv4Range> pools, List<Ipv4Range> used) {
        return pools.stream()
                .flatMap(pool -> pool.without(used).stream())
                .filter(free -> free.prefix() <= ZONE_PREFIX)
                .map(free -> new Ipv4Range(free.first(), ZONE_PREFIX))
                .findFirst();
    }

    static List<Ipv4Range> of(RegistryEntry entry) {
        return entry.ranges().stream()
                .filter(range -> range.network().shiftRight(Integer.SIZE).equals(MAPPED))
                .map(range -> new Ipv4Range(range.network().intValue(), range.prefixBits() - MAPPED_BITS))
                .toList();
    }

    static RegistryEntry.Range mapped(Ipv4Range range) {
        return new RegistryEntry.Range(
                MAPPED.shiftLeft(Integer.SIZE).or(BigInteger.valueOf(Integer.toUnsignedLong(range.first()))),
                MAPPED_BITS + range.prefix());
    }
}
