// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class UpgradeChecksTest {
    @Test
    void equalVersionsPass() {
        assertThat(checks(record("n", "2", "IDLE"))).singleElement().matches(Check::passes);
    }

    @Test
    void nodeWithoutARecordRunsAnEarlierRelease() {
        assertThat(checks(record("removed", "1", "FAILED")))
                .singleElement()
                .matches(check -> !check.fails())
                .extracting(Check::cause)
                .isEqualTo("c runs StateMesh 2, but n runs an earlier release.");
    }

    @Test
    void failedAndOverdueUpgradesFail() {
        assertThat(checks(record("n", "1", "FAILED")))
                .anyMatch(check ->
                        check.fails() && check.line().startsWith("upgrade n: Its upgrade has failed: no space"));
        assertThat(checks(record("n", "1", "UPGRADING"))).anyMatch(Check::fails);
        assertThat(checks(record("n", "1", "BLOCKED"))).hasSize(2).noneMatch(Check::fails);
    }

    private static List<Check> checks(JsonNode record) {
        return UpgradeChecks.of(
                List.of(record("c", "2", "IDLE"), record),
                Set.of("c"),
                List.of(Json.treeOrMissing("{\"metadata\":{\"name\":\"n\"}}")),
                Instant.parse("2027-01-02T00:00:00Z"));
    }

    private static JsonNode record(String name, String release, String state) {
        ObjectNode record = Json.object().put("name", name).put("state", state).put("message", "no space");
        record.putObject("versions").put("release", release);
        record.putObject("attempt").put("deadline", "2027-01-01T00:00:00Z");
        return Json.object().set("data", Json.object().put("record", record.toString()));
    }
}
