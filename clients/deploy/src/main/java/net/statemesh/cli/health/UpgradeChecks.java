// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.machine.Json;

/** Names failed upgrades, and the machines whose versions differ from those of the control machines. Pure. */
final class UpgradeChecks {
    static final String RECORDS =
            "/api/v1/namespaces/statemesh-grants/configmaps?labelSelector=grant.statemesh.net%2Frelease-of";

    private static final String NAME = "upgrade";
    private static final String STATUS = "Run 'statemesh zone upgrade --status' on a control machine.";
    private static final int MAX_MACHINES = 20;

    private UpgradeChecks() {}

    static List<Check> of(List<JsonNode> configMaps, Set<String> controls, List<JsonNode> nodes, Instant now) {
        Map<String, JsonNode> machines = new TreeMap<>();
        Set<String> cordoned = new HashSet<>();
        controls.forEach(name -> machines.put(name, MissingNode.getInstance()));
        for (JsonNode node : nodes) {
            String name = node.at("/metadata/name").asText();
            machines.put(name, MissingNode.getInstance());
            if (node.at("/spec/unschedulable").asBoolean()) {
                cordoned.add(name);
            }
        }
        for (JsonNode configMap : configMaps) {
            JsonNode record = Json.treeOrMissing(configMap.at("/data/record").asText());
            if (machines.containsKey(record.path("name").asText())
                    || record.path("role").asText().equals("EDGE")) {
                machines.put(record.path("name").asText(), record);
            }
        }
        return Stream.concat(
                        Stream.of(skew(machines, controls)),
                        machines.values().stream()
                                .flatMap(record -> state(record, now).stream())
                                .map(check -> check.toleratedIf(cordoned.contains(check.subject())))
                                .sorted(Comparator.comparing(Check::verdict).reversed())
                                .limit(MAX_MACHINES))
                .toList();
    }

    private static Optional<Check> state(JsonNode record, Instant now) {
        String name = record.path("name").asText();
        String message = record.path("message").asText();
        String remedy = "Remove the cause, and run 'statemesh "
                + (record.path("role").asText().equals("CONTROL") ? "zone" : "node") + " upgrade' on that machine.";
        return switch (record.path("state").asText()) {
            case "FAILED" -> Optional.of(Check.failing(NAME, name, "Its upgrade has failed: " + message, remedy));
            case "BLOCKED" -> Optional.of(Check.warning(NAME, name, "It cannot upgrade itself: " + message, remedy));
            case "UPGRADING" ->
                Optional.of(
                        ZoneChecks.isWithin(record.at("/attempt/deadline"), Duration.ZERO, now)
                                ? Check.warning(NAME, name, "It is upgrading.", STATUS)
                                : Check.failing(NAME, name, "Its upgrade did not finish in time.", remedy));
            default -> Optional.empty();
        };
    }

    private static Check skew(Map<String, JsonNode> machines, Set<String> controls) {
        JsonNode reference = machines.values().stream()
                .filter(record -> controls.contains(record.path("name").asText())
                        && !release(record).isEmpty())
                .findFirst()
                .orElse(MissingNode.getInstance());
        List<String> others = machines.entrySet().stream()
                .filter(each -> !release(each.getValue()).equals(release(reference))
                        || !(kubernetes(each.getValue()).isEmpty()
                                || kubernetes(each.getValue()).equals(kubernetes(reference))))
                .map(each -> each.getKey() + " runs " + describe(each.getValue()))
                .limit(MAX_MACHINES)
                .toList();
        return others.isEmpty()
                ? Check.passing(NAME, "", "All machines run " + describe(reference) + ".")
                : Check.warning(
                        NAME,
                        "",
                        reference.path("name").asText("The zone") + " runs " + describe(reference) + ", but "
                                + String.join(", ", others) + ".",
                        STATUS);
    }

    private static String describe(JsonNode record) {
        return release(record).isEmpty()
                ? "an earlier release"
                : "StateMesh " + release(record)
                        + (kubernetes(record).isEmpty() ? "" : " with Kubernetes " + kubernetes(record));
    }

    private static String release(JsonNode record) {
        return record.at("/versions/release").asText();
    }

    private static String kubernetes(JsonNode record) {
        return record.at("/versions/kubernetes").asText();
    }
}
