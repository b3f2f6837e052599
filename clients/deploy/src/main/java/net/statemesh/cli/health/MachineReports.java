// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.health.Check.Verdict;
import net.statemesh.machine.Json;

/** Each control machine publishes its checks in the Lease {@code health-NAME}. Audit logs leave Leases out. */
public final class MachineReports {
    static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/" + SystemNames.NAMESPACE + "/leases";

    private static final String PREFIX = "health-";
    private static final String CHECKS = ApiGroup.GROUP + "/checks";
    private static final String RELEASE = ApiGroup.GROUP + "/product-digest";
    static final Duration MAX_AGE = Duration.ofSeconds(50);
    private static final DateTimeFormatter MICRO_TIME =
            new DateTimeFormatterBuilder().appendInstant(6).toFormatter();

    private final Map<String, JsonNode> leases = new TreeMap<>();

    /** @param members the control machines, of which each must report; empty in other kinds of zone */
    MachineReports(List<JsonNode> all, Set<String> members) {
        members.forEach(member -> leases.put(member, MissingNode.getInstance()));
        for (JsonNode lease : all) {
            String machine = lease.at("/spec/holderIdentity").asText();
            if (lease.at("/metadata/name").asText().equals(PREFIX + machine)
                    && (members.isEmpty() || members.contains(machine))) {
                leases.put(machine, lease);
            }
        }
    }

    public static void publish(ApiClient api, String machine, String release, List<Check> checks, Instant now) {
        api.apply(LEASES + "/" + PREFIX + machine, lease(machine, release, checks, now), false);
    }

    static ObjectNode lease(String machine, String release, List<Check> checks, Instant now) {
        ObjectNode lease =
                Json.object().put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
        lease.putObject("metadata")
                .put("name", PREFIX + machine)
                .putObject("annotations")
                .put(CHECKS, Json.text(checks))
                .put(RELEASE, release);
        lease.putObject("spec").put("holderIdentity", machine).put("renewTime", MICRO_TIME.format(now));
        return lease;
    }

    /** Returns the checks of all machines but {@code self}, which may be empty. */
    List<Check> checks(String self, Instant now) {
        if (leases.isEmpty() && self.isEmpty()) {
            return List.of(Check.warning(
                    "machine",
                    "",
                    "No machine reports, so components, the chain and billing are not checked.",
                    "On an existing cluster, run 'kubectl -n " + SystemNames.NAMESPACE + " get pods'."));
        }
        return leases.entrySet().stream()
                .filter(each -> !each.getKey().equals(self))
                .flatMap(each -> read(each.getKey(), each.getValue(), now).stream())
                .toList();
    }

    long releases() {
        return leases.values().stream()
                .map(lease -> annotation(lease, RELEASE))
                .filter(each -> !each.isEmpty())
                .distinct()
                .count();
    }

    private static List<Check> read(String machine, JsonNode lease, Instant now) {
        List<Check> checks = Json.treeOrMissing(annotation(lease, CHECKS))
                .valueStream()
                .map(check -> new Check(
                        check.path("name").asText(),
                        check.path("subject").asText(),
                        machine,
                        verdict(check.path("verdict").asText()),
                        check.path("cause").asText(),
                        check.path("remedy").asText()))
                .toList();
        return !checks.isEmpty() && ZoneChecks.isWithin(lease.at("/spec/renewTime"), MAX_AGE, now)
                ? checks
                : List.of(Check.failing(
                        "machine",
                        machine,
                        "It has no recent report. It is down or not upgraded, or its zone-maintenance, kube-apiserver or etcd hangs.",
                        "Run 'statemesh status' on that machine, and check the clocks."));
    }

    private static Verdict verdict(String word) {
        return Stream.of(Verdict.values())
                .filter(each -> each.name().equals(word))
                .findFirst()
                .orElse(Verdict.FAILING);
    }

    private static String annotation(JsonNode lease, String key) {
        return lease.at("/metadata/annotations").path(key).asText();
    }
}
