// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.machine.Json;

/** Checks a zone through its API, with the administrator's permissions. */
public record ZoneObserver(ApiClient api) {
    public static final String API_REMEDY = "Check the API server and etcd with 'statemesh status' on their machine.";

    private static final String CONFIG_MAPS = "/api/v1/namespaces/" + SystemNames.NAMESPACE + "/configmaps/";

    /** An API that fails is a failing check, but refused credentials are an error. */
    public HealthReport report() {
        try {
            return reportFor("");
        } catch (StateMeshException e) {
            if (e.code().equals(ClientErrors.FORBIDDEN)) {
                throw new StateMeshException(
                        e.code(),
                        "Only the zone's administrator can check its health.",
                        List.of(e.sentence()),
                        List.of("check your own applications: statemesh apps list"),
                        e);
            }
            if (e.code().kind() != ErrorKind.PLATFORM) {
                throw e;
            }
            return HealthReport.of("", List.of(Check.failing("api", "", e.sentence(), API_REMEDY)));
        }
    }

    /** Leaves out the report of a machine that observes itself. Throws if the API fails. */
    public HealthReport reportFor(String machine) {
        Instant now = Instant.now();
        List<JsonNode> leases = api.list(MachineReports.LEASES);
        JsonNode settings = api.get(ApiPaths.zoneSettings()).path("data");
        List<JsonNode> nodes = api.list(ApiPaths.nodes(settings.path("nodes").asText()));
        Set<String> members = ApiObjects.texts(data("control-machines")).keySet();
        MachineReports reports = new MachineReports(leases, members);

        List<Check> checks = new ArrayList<>();
        checks.add(Check.passing("api", "", "The API server responds."));
        checks.add(ZoneChecks.leader(leases, now));
        checks.addAll(NodeChecks.ofZone(nodes));
        checks.addAll(ZoneChecks.volumes(api.list(ApiPaths.volumes("")), now));
        if (!members.isEmpty()) {
            checks.add(NodeChecks.versions(
                    nodes, api.get("/version").path("gitVersion").asText(), reports.releases()));
            checks.addAll(UpgradeChecks.of(api.list(UpgradeChecks.RECORDS), members, nodes, now));
            ZoneChecks.rotation(data("key-rotation")).ifPresent(checks::add);
            JsonNode backup = data("zone-backup");
            if (!backup.isEmpty() || !settings.path("domain").asText().endsWith(".localhost")) {
                checks.add(ZoneChecks.backup(backup, now));
            }
        }
        checks.addAll(reports.checks(machine, now));
        checks.addAll(EdgeReports.checks(
                leases,
                ControlAddresses.parse(settings.path(RouterMachines.EDGE_KEY).asText()),
                now));
        return HealthReport.of(settings.path("name").asText(), checks);
    }

    private JsonNode data(String configMap) {
        return api.find(CONFIG_MAPS + configMap).orElseGet(Json::object).path("data");
    }
}
