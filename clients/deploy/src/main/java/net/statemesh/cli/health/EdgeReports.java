// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.machine.Json;

/** Each edge machine reports its problems in an annotation of one Lease, so that it needs no permission to create objects. */
public final class EdgeReports {
    private static final String PREFIX = "edge." + ApiGroup.GROUP + "/";
    private static final String REMEDY = "Run 'statemesh status' on that machine.";

    private EdgeReports() {}

    public static void publish(ApiClient api, String address, List<Check> checks, Instant now) {
        ObjectNode report = Json.object()
                .put("time", now.toString())
                .put("ready", checks.stream().noneMatch(Check::fails))
                .put(
                        "problems",
                        checks.stream()
                                .filter(check -> !check.passes())
                                .map(check -> check.title() + ": " + check.cause())
                                .collect(Collectors.joining(" ")));
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/annotations").put(PREFIX + address, report.toString());
        api.mergePatch(MachineReports.LEASES + "/" + SystemNames.EDGE_HEALTH, patch);
    }

    /** Returns one check for each of the {@code addresses} that the zone's DNS lists. */
    public static List<Check> checks(List<JsonNode> leases, List<String> addresses, Instant now) {
        JsonNode reports = leases.stream()
                .filter(lease -> lease.at("/metadata/name").asText().equals(SystemNames.EDGE_HEALTH))
                .findFirst()
                .orElse(MissingNode.getInstance())
                .at("/metadata/annotations");
        return addresses.stream()
                .map(address -> judge(
                        address,
                        Json.treeOrMissing(reports.path(PREFIX + address).asText()),
                        now))
                .toList();
    }

    private static Check judge(String address, JsonNode report, Instant now) {
        if (report.isMissingNode()) {
            return Check.warning("edge", address, "It has never reported. It is new or not upgraded.", REMEDY);
        }
        if (!ZoneChecks.isWithin(report.path("time"), MachineReports.MAX_AGE, now)) {
            return Check.failing(
                    "edge",
                    address,
                    "It has no recent report. It is down or disconnected, or its edge-service hangs.",
                    REMEDY);
        }
        String problems = report.path("problems").asText();
        return problems.isEmpty()
                ? Check.passing("edge", address, "Its services work.")
                : Check.failing("edge", address, "It reports: " + problems, REMEDY)
                        .toleratedIf(report.path("ready").asBoolean());
    }
}
