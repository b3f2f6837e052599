// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.machine.Ipv4Range;

/**
 * Collects missing registry calls without sending them. Later steps see the effect of {@link #addZone}, but not of
 * {@link #publish}.
 */
public final class Registration {
    private final List<Bytes> calls = new ArrayList<>();
    private final ZoneRegistry registry;
    private final Address sender;

    public Registration(ZoneRegistry before, Address sender) {
        this.registry = new ZoneRegistry(new ArrayList<>(before.regions()), new ArrayList<>(before.zones()));
        this.sender = sender;
    }

    /** Returns the calls to send as one transaction. */
    public List<Bytes> calls() {
        return List.copyOf(calls);
    }

    /**
     * Ensures that the region exists and has the zone, and returns the zone's range as {@link RegionRanges#choose}
     * does.
     *
     * @param live whether to open the zone; a live zone is never set back to planned
     */
    public ZoneAddresses addZone(
            String region, String zone, boolean live, Optional<ZoneAddresses> wanted, List<Ipv4Range> avoided) {
        requireNames(region, zone);
        ZoneAddresses addresses = ZoneAddresses.parse(
                "The range of zone " + zone,
                RegionRanges.choose(registry, region, zone, wanted.map(ZoneAddresses::range), avoided)
                        .toString());
        if (registry.region(region).isEmpty()) {
            calls.add(RegistryCalls.createRegion(region));
            registry.regions().add(new RegistryEntry(region, "", sender, false, List.of(), List.of()));
        }
        RegistryEntry entry =
                registry.zone(zone).orElse(new RegistryEntry(zone, region, sender, false, List.of(), List.of()));
        if (!registry.zones().remove(entry)) {
            calls.add(RegistryCalls.createZone(zone, region));
        } else if (entry.region().isEmpty()) {
            calls.add(RegistryCalls.setRegion(zone, region));
        }
        List<RegistryEntry.Range> ranges = new ArrayList<>(entry.ranges());
        if (RegionRanges.of(entry).isEmpty()) {
            ranges.add(RegionRanges.mapped(addresses.range()));
            calls.add(RegistryCalls.setRanges(Kind.ZONE, zone, ranges));
        }
        if (live && !entry.isLive()) {
            calls.add(RegistryCalls.setLive(zone, true));
        }
        registry.zones()
                .add(new RegistryEntry(zone, region, entry.owner(), live || entry.isLive(), entry.endpoints(), ranges));
        return addresses;
    }

    public Optional<GatewayEndpoint> gatewayOf(String zone) {
        return registry.zone(zone).map(ZoneEntry::of).map(ZoneEntry::gateway);
    }

    /** Replaces the gateway of an existing zone, which the sender must own. Other endpoints remain. */
    public void publish(String zone, GatewayEndpoint gateway) {
        publish(zone, List.of(gateway));
    }

    /** Publishes all candidates, unless the registry has the same ones in any order. */
    public void publish(String zone, List<GatewayEndpoint> candidates) {
        RegistryEntry entry = registry.zone(zone).orElseThrow();
        if (Set.copyOf(endpoints(entry, candidates)).equals(Set.copyOf(entry.endpoints()))) {
            return;
        }
        if (!entry.owner().equals(sender)) {
            throw RegionErrors.error(
                    RegionErrors.NAME_TAKEN,
                    "Zone " + zone + " belongs to " + entry.owner() + ", and the given key is that of " + sender + ".",
                    "choose another name, or use the key of the zone's owner");
        }
        calls.addAll(gatewayUpdate(entry, candidates));
    }

    /** Returns the call that lists these candidates in this order, or none if the entry does so already. */
    public static List<Bytes> gatewayUpdate(RegistryEntry zone, List<GatewayEndpoint> candidates) {
        List<String> wanted = endpoints(zone, candidates);
        return wanted.equals(zone.endpoints())
                ? List.of()
                : List.of(RegistryCalls.setEndpoints(Kind.ZONE, zone.name(), wanted));
    }

    /** Standbys are left out at the registry's limit. If not even one gateway fits, the registry refuses the list. */
    private static List<String> endpoints(RegistryEntry zone, List<GatewayEndpoint> candidates) {
        List<String> others = zone.endpoints().stream()
                .filter(text -> !text.startsWith(GatewayEndpoint.SCHEME))
                .toList();
        int free = Math.max(1, GatewayEndpoint.MAX_ADDRESSES - others.size());
        return Stream.concat(others.stream(), candidates.stream().limit(free).map(GatewayEndpoint::toString))
                .toList();
    }

    private void requireNames(String region, String zone) {
        RegionErrors.requireName("The region name", region);
        RegionErrors.requireName("The zone name", zone);
        if (region.equals(zone)
                || registry.region(zone).isPresent()
                || (registry.region(region).isEmpty() && registry.zone(region).isPresent())) {
            throw RegionErrors.error(
                    RegionErrors.NAME_TAKEN,
                    "Zone " + zone + " in region " + region
                            + " would give a zone and a region the same name, and so the same DNS domain.",
                    "choose another name");
        }
        registry.zone(zone)
                .map(RegistryEntry::region)
                .filter(other -> !other.isEmpty() && !other.equals(region))
                .ifPresent(other -> {
                    throw RegionErrors.error(
                            RegionErrors.NAME_TAKEN,
                            "Zone " + zone + " belongs to region " + other + ", not to " + region + ".",
                            "choose another name, because a zone cannot change its region");
                });
    }
}
