// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import net.statemesh.cli.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: {@code --zone}. */
public final class ZoneOption {
    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "One of the zones in 'statemesh zones list' (default: the current zone).")
    private @Nullable String zone;

    public boolean isGiven() {
        return zone != null;
    }

    public Session apply(Session session) {
        return zone == null
                ? session
                : session.in(KnownZones.forFlag(session, "--zone").require(zone).folder());
    }
}
