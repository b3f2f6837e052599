// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryOption;
import net.statemesh.directory.ZoneEntry;

/** Warns of a peer that the region does not have. It is not an error, because the zone can register later. */
final class PeerWarning {
    private PeerWarning() {}

    /** A zone for which the user has credentials exists, so the chain is not queried for it. */
    static Optional<String> of(Session session, String region, String zone) {
        return new KnownZones(session).names().contains(zone)
                ? Optional.empty()
                : unlessRegistered(
                        region,
                        zone,
                        () -> new RegistryOption()
                                .read(session).requireRegion(region).stream()
                                        .map(ZoneEntry::name)
                                        .toList());
    }

    static Optional<String> unlessRegistered(String region, String zone, Supplier<List<String>> registered) {
        try {
            return registered.get().contains(zone)
                    ? Optional.empty()
                    : Optional.of("Region " + region + " has no zone '" + zone
                            + "'. To check the name, run: statemesh regions info " + region);
        } catch (StateMeshException _) {
            return Optional.of("The zone '" + zone
                    + "' could not be looked up on the chain. To see its state, run: statemesh peers list");
        }
    }
}
