// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.api.region.RegionNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.directory.RegionErrors;

/** A zone's place in its region, as its settings describe it. */
record ZoneMembership(String zone, String region, String domain, int httpsPort) {
    static ZoneMembership read(ApiClient api) {
        JsonNode settings = api.get(ApiPaths.zoneSettings()).path("data");
        String zone = settings.path("name").asText();
        if (!settings.has(RegionNames.SETTING)) {
            throw RegionErrors.error(
                    RegionErrors.UNKNOWN,
                    "Zone " + zone + " does not belong to a region.",
                    "on this machine: statemesh up --zones 2",
                    "on a control machine: repeat 'statemesh zone create' with --region");
        }
        return new ZoneMembership(
                zone,
                settings.path(RegionNames.SETTING).asText(),
                settings.path("domain").asText(),
                settings.path("httpsPort").asInt());
    }

    static String peersPath(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/configmaps/" + RegionNames.PEERS;
    }
}
