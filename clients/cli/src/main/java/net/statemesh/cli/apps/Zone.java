// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import net.statemesh.api.ZoneSettings;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.client.ApiClient;

/** Reads the settings of the zone. {@link ZoneLookup} does the same for code that does not depend on the CLI. */
public final class Zone {
    private Zone() {}

    /** Whether the zone runs on the embedded API server, and so on StateMesh's own node agents and DNS. */
    public static boolean isEmbedded(ApiClient api) {
        return ZoneLookup.isEmbedded(api);
    }

    public static ZoneSettings settings(ApiClient api) {
        return ZoneLookup.settings(api);
    }
}
