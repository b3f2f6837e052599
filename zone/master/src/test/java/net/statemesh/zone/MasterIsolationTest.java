// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import net.statemesh.api.node.Isolation;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.api.project.ProjectSpec;
import org.junit.jupiter.api.Test;

class MasterIsolationTest extends MasterFixture {
    @Test
    void onlyProjectsThatAskUseTheUserNamespacesOfOneNode() {
        zone.admin().nodes().withName("node-1").subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"allocatable": {"cpu": "64"}, "nodeInfo": {"kernelVersion": "6.8.0"},
                  "runtimeHandlers": [{"features": {"userNamespaces": true}}]}}
                """);

        // Only node-1 is large enough, so the first replica proves that the scheduler has seen the patch.
        assertThat(deploy(project)).isEqualTo(Isolation.NONE);
        for (ProjectIsolation isolation : List.of(ProjectIsolation.AUTO, ProjectIsolation.USER_NAMESPACE)) {
            String name = isolation == ProjectIsolation.AUTO ? "automatic" : "strict";
            zone.addProject(name, ProjectSpec.ownedBy("alice").withDefaultIsolation(isolation));
            assertThat(deploy(name)).isEqualTo(Isolation.USER_NAMESPACE);
        }
    }

    private Isolation deploy(String name) {
        zone.deploy(name, "web", sized("5").build());
        await().untilAsserted(() -> assertThat(zone.pods(name))
                .map(pod -> pod.getSpec().getNodeName())
                .containsExactly("node-1"));
        return Isolation.of(zone.pods(name).getFirst());
    }
}
