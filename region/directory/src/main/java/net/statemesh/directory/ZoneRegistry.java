// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.List;
import java.util.Optional;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryViews;

/** The chain's regions and zones as of one block. */
public record ZoneRegistry(List<RegistryEntry> regions, List<RegistryEntry> zones) {
    public static ZoneRegistry read(ChainState chain) {
        RegistryViews views = chain.requireRegistry().registry();
        return new ZoneRegistry(views.entries(RegistryEntry.Kind.REGION), views.entries(RegistryEntry.Kind.ZONE));
    }

    public Optional<RegistryEntry> region(String name) {
        return regions.stream().filter(region -> region.name().equals(name)).findFirst();
    }

    public Optional<RegistryEntry> zone(String name) {
        return zones.stream().filter(zone -> zone.name().equals(name)).findFirst();
    }

    public List<ZoneEntry> entries() {
        return zones.stream().map(ZoneEntry::of).toList();
    }

    public List<ZoneEntry> entriesIn(String region) {
        return entries().stream().filter(zone -> zone.region().equals(region)).toList();
    }

    /** Returns the zones of a region, or throws {@link RegionErrors#UNKNOWN}. */
    public List<ZoneEntry> requireRegion(String name) {
        if (region(name).isEmpty()) {
            throw RegionErrors.error(
                    RegionErrors.UNKNOWN, "The chain has no region '" + name + "'.", "statemesh regions list");
        }
        return entriesIn(name);
    }
}
