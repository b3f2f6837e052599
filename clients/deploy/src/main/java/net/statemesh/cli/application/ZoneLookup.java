// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;

/** Reads the settings of the zone. */
public final class ZoneLookup {
    private ZoneLookup() {}

    /** Whether the zone runs on the embedded API server, and so on StateMesh's own node agents and DNS. */
    public static boolean isEmbedded(ApiClient api) {
        return api.get("/version").path("gitVersion").asText().endsWith("+statemesh");
    }

    /** Reads only the name, domain, ports and registry. The other fields are empty or have their defaults. */
    public static ZoneSettings settings(ApiClient api) {
        JsonNode data = api.find(ApiPaths.zoneSettings())
                .orElseThrow(() -> new StateMeshException(
                        ClientErrors.NOT_INSTALLED,
                        "This Kubernetes has no zone: ConfigMap statemesh-system/zone is missing.",
                        "statemesh up"))
                .path("data");
        try {
            return new ZoneSettings(
                    data.path("name").asText(),
                    data.path("domain").asText(),
                    data.path("httpsPort").asInt(),
                    data.path("httpPort").asInt(),
                    data.path("registry").asText(),
                    "",
                    "",
                    EdgeSettings.from(Map.of(
                            "udpPorts",
                            data.path("udpPorts").asText(),
                            "tcpPorts",
                            data.path("tcpPorts").asText())));
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    ClientErrors.SERVER,
                    "The zone's settings in ConfigMap statemesh-system/zone are wrong.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("kubectl -n statemesh-system edit configmap zone"),
                    e);
        }
    }
}
