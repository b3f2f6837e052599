// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.node.TrustTier;
import net.statemesh.cli.health.Check.Verdict;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthChecksTest {
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    @Test
    void oneJailedNodeWarnsAndAJailedMajorityFails() {
        String jailed = "Elected=False=" + Reason.NODE_JAILED;
        assertThat(troubles(NodeChecks.ofZone(List.of(node("a", jailed), node("b"), node("c")))))
                .containsExactly("WARNING election a");
        assertThat(troubles(NodeChecks.ofZone(List.of(node("a", jailed), node("b", jailed), node("c")))))
                .contains("FAILING election");
        assertThat(troubles(NodeChecks.ofOwn(node("a", jailed)))).containsExactly("FAILING election a");
        assertThat(troubles(NodeChecks.ofZone(List.of()))).containsExactly("FAILING election");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Alive=False=",
                "Alive=Unknown=",
                "Ready=Unknown=",
                "ServicesHealthy=False=",
                "DiskPressure=True="
            })
    void unhealthyNodeFailsUnlessItIsCordoned(String condition) {
        ObjectNode node = node("a", condition);
        assertThat(troubles(NodeChecks.ofZone(List.of(node, node("b"))))).containsExactly("FAILING node a");
        node.putObject("spec").put("unschedulable", true);
        assertThat(troubles(NodeChecks.ofZone(List.of(node, node("b"))))).containsExactly("WARNING node a");
    }

    @Test
    void unvouchedNodesRaiseNoAlertButTheirOperatorsSeeTheFailure() {
        List<ObjectNode> bad = List.of(
                node("x", "Elected=False=" + Reason.NODE_JAILED),
                node("y", "Elected=False=" + Reason.NODE_JAILED),
                node("z", "Alive=False="));
        bad.forEach(node -> node.withObject("/metadata/labels").put(TrustTier.LABEL, "measured"));
        assertThat(troubles(NodeChecks.ofZone(List.of(node("a"), bad.get(0), bad.get(1)))))
                .isEmpty();
        assertThat(troubles(NodeChecks.ofZone(List.of(node("a"), bad.get(2))))).isEmpty();
        assertThat(troubles(NodeChecks.ofOwn(bad.get(2)))).containsExactly("FAILING node z");
    }

    @Test
    void nodeCannotWriteToTheTerminal() {
        assertThat(NodeChecks.ofZone(List.of(node("a", "ServicesHealthy=False=\033[2J\n" + "x".repeat(5_000))))
                        .getFirst()
                        .cause())
                .doesNotContain("\033", "\n")
                .hasSize(600);
    }

    @Test
    void oldRuntimesAndVersionSkewOnlyWarn() {
        List<JsonNode> nodes = List.of(node("a", "RuntimeVulnerable=True="));
        assertThat(troubles(NodeChecks.ofZone(nodes))).containsExactly("WARNING runtime");
        assertThat(Stream.of("v1.33.9", "v1.34.0", "v1.37.0", "v1.38.0")
                        .map(server -> NodeChecks.versions(nodes, server, 1).passes()))
                .containsExactly(false, true, true, false);
        assertThat(NodeChecks.versions(nodes, "v1.34.0", 2).verdict()).isEqualTo(Verdict.WARNING);
    }

    @Test
    void staleAndMissingReportsFailAndThoseOfRemovedMachinesDoNotCount() {
        List<Check> good = List.of(Check.passing("disk", "", "fine"));
        MachineReports reports = new MachineReports(
                List.of(
                        MachineReports.lease(
                                "fresh", "", List.of(Check.failing("component", "etcd", "hangs", "look")), NOW),
                        MachineReports.lease("stale", "", good, NOW.minusSeconds(55)),
                        MachineReports.lease("removed", "", good, Instant.EPOCH)),
                Set.of("fresh", "stale", "missing", "self"));
        assertThat(troubles(reports.checks("self", NOW)))
                .containsExactly("FAILING component etcd on fresh", "FAILING machine missing", "FAILING machine stale");
    }

    @Test
    void leaseThatIsNotRenewedMeansNoLeader() {
        List<JsonNode> leases =
                List.of(json("{'metadata': {'name': 'statemesh-master'}, 'spec': {'renewTime': '" + NOW + "'}}"));
        assertThat(ZoneChecks.leader(leases, NOW).passes()).isTrue();
        assertThat(ZoneChecks.leader(leases, NOW.plusSeconds(31)).fails()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Healthy,999,PASSING",
        "Pending,10,PASSING",
        "Pending,999,WARNING",
        "Degraded,10,WARNING",
        "Unavailable,10,FAILING"
    })
    void volumeIsJudgedByItsPhaseAndAge(String phase, int ageSeconds, Verdict verdict) {
        JsonNode volume =
                json("{'metadata': {'creationTimestamp': '" + NOW + "'}, 'status': {'phase': '" + phase + "'}}");
        assertThat(ZoneChecks.volumes(List.of(volume), NOW.plusSeconds(ageSeconds)))
                .map(Check::verdict)
                .containsExactly(verdict);
    }

    @Test
    void backupFailsAfterAnErrorOrWhenItIsOverdueAndNoneRuns() {
        ObjectNode status = Json.object().put("lastSuccess", "then").put("nextDue", NOW.toString());
        Instant later = NOW.plus(Duration.ofHours(2));
        assertThat(ZoneChecks.backup(Json.object(), NOW).verdict()).isEqualTo(Verdict.WARNING);
        assertThat(ZoneChecks.backup(status, NOW).passes()).isTrue();
        assertThat(ZoneChecks.backup(status, later).fails()).isTrue();
        assertThat(ZoneChecks.backup(status.put("heartbeat", later.toString()), later)
                        .passes())
                .isTrue();
        assertThat(ZoneChecks.backup(status.put("error", "denied"), NOW).fails())
                .isTrue();
    }

    @Test
    void observationThatHangsOrThrowsFails() {
        Observations observations = new Observations();
        observations.one("hangs", "", "", () -> new CompletableFuture<Check>().get());
        observations.one("throws", "", "", () -> {
            throw new IOException("broken");
        });
        assertThat(troubles(observations.await(Duration.ofMillis(100))))
                .containsExactly("FAILING hangs", "FAILING throws");
    }

    private static List<String> troubles(List<Check> checks) {
        return checks.stream()
                .filter(check -> !check.passes())
                .map(check -> check.verdict() + " " + check.title())
                .toList();
    }

    private static JsonNode json(String text) {
        return Json.treeOrMissing(text.replace('\'', '"'));
    }

    /** A condition is TYPE=STATUS=TEXT, and the first of a type counts. */
    private static ObjectNode node(String name, String... conditions) {
        ObjectNode node = Json.object();
        node.putObject("metadata").put("name", name);
        node.withObject("/status/nodeInfo").put("kubeletVersion", "v1.34.0");
        Stream.concat(Stream.of(conditions), Stream.of("Ready=True=", "ServicesHealthy=True="))
                .map(each -> each.split("=", 3))
                .forEach(parts -> node.withArray("/status/conditions")
                        .addObject()
                        .put("type", parts[0])
                        .put("status", parts[1])
                        .put("reason", parts[2])
                        .put("message", parts[2]));
        return node;
    }
}
