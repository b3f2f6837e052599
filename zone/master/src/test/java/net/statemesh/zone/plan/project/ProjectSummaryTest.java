// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectStatus;
import org.junit.jupiter.api.Test;

class ProjectSummaryTest {
    @Test
    void theStatusOfAProjectDoesNotGrowWithTheNodes() {
        assertThat(status(1000)).isEqualTo(status(11)).isNotEqualTo(status(10));
    }

    private static ProjectStatus status(int nodesWithoutEnforcement) {
        Project project = new Project();
        project.setMetadata(new ObjectMetaBuilder().withName("shop").build());
        List<String> nodes = IntStream.range(0, nodesWithoutEnforcement)
                .mapToObj(i -> "node-" + i)
                .toList();
        return new ProjectSummary(project, "master", Instant.EPOCH, nodes).ready(List.of(), 0);
    }
}
