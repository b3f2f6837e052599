// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The only replica of an application uses all of its project's quota, and still leaves a node that fails or is drained. */
abstract class FullQuota extends ZoneSubject<Zone> {
    private static final String PROJECT = "full";
    private static final String READY_ON = "jsonpath={.status.replicaStatuses[?(@.state=='Ready')].node}";

    private String url = "";

    FullQuota(Zone zone) {
        super(zone);
    }

    @BeforeAll
    final void fillTheQuota() {
        zone.createProject(PROJECT, "--memory=96Mi");
        zone.shareImagesWith(PROJECT);
        url = ok("deploy", "tight", "-p", PROJECT, "--image=" + image(), "--port=8080", "--memory=64Mi")
                .strip();
    }

    @AfterAll
    final void deleteProject() {
        zone.admin().ok("projects", "delete", PROJECT, "--yes");
    }

    @Test
    void replicaLeavesADrainedNode() {
        String node = readyOn().getFirst();
        try {
            zone.admin().ok("node", "drain", node);

            awaitServingWithout(node);
            assertThat(ok("history", "tight", "-p", PROJECT)).contains("quota has no capacity for its replacement");
        } finally {
            zone.admin().ok("node", "uncordon", node);
        }
    }

    @Test
    void replicaOfANodeWithoutPowerIsReplaced() {
        String node = readyOn().getFirst();
        zone.killNode(node);
        try {
            awaitServingWithout(node);
        } finally {
            powerOnAndAwaitReady(node);
        }
    }

    private void awaitServingWithout(String node) {
        await().untilAsserted(() -> assertThat(readyOn()).hasSize(1).doesNotContain(node));
        assertServes(url);
    }

    private List<String> readyOn() {
        return zone.kubectl("get", "application", "tight", "-n", PROJECT, "-o", READY_ON)
                .succeeded()
                .lines()
                .toList();
    }
}
