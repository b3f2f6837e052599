// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Helm, resource usage and autoscaling by CPU, as a project's owner uses them. */
abstract class OwnerTools extends ZoneSubject<Zone> {
    OwnerTools(Zone zone) {
        super(zone);
    }

    @Test
    void helmInstallsUpgradesAndRollsBackAChart() {
        Samples.run(zone, "chart-web");
    }

    @Test
    void usageIsReportedAndCpuLoadAddsAReplica() {
        ok("deploy", "busy", "--image", image(), "--port", "8080", "--cpu", "50m");
        ok("apps", "scale", "busy", "--min", "1", "--max", "2", "--cpu", "30");
        ok("exec", "busy", "--", "sh", "-c", "busybox timeout 120 sh -c 'while :; do :; done' >/dev/null 2>&1 &");

        awaitReady("busy", 2);

        JsonNode usage = zone.statemesh("apps", "usage", "busy", "-o", "json").json();
        for (String field : List.of("cpuMillis", "memoryBytes")) {
            assertThat(usage.findValues(field)).as("%s in %s", field, usage).anyMatch(value -> value.asLong() > 0);
        }
        assertThat(zone.kubectl("top", "pods").succeeded()).contains("busy-");
        delete("busy");
    }
}
