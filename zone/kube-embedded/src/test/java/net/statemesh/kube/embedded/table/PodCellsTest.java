// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodCellsTest {
    @ParameterizedTest
    @CsvSource({"Always, true, 1/2 Running", "Always, false, 0/2 Init:0/1", "'', true, 0/1 Init:0/1"})
    void aStartedSidecarCountsAsAContainer(String restartPolicy, boolean started, String expected) throws IOException {
        JsonNode pod = new ObjectMapper().readTree("""
                {"spec": {"initContainers": [{"name": "proxy", "restartPolicy": "%1$s"}], "containers": [{"name": "main"}]},
                 "status": {"phase": "Running",
                   "initContainerStatuses": [{"name": "proxy", "started": %2$s, "ready": %2$s, "state": {"running": {}}}],
                   "containerStatuses": [{"name": "main", "ready": false, "state": {"running": {}}}]}}
                """.formatted(restartPolicy, started));

        assertThat(PodCells.ready(pod) + " " + PodCells.status(pod)).isEqualTo(expected);
    }
}
