// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Phase;
import net.statemesh.api.project.Project;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test writes the budget, as billing does. */
@Tag("slow")
class MasterSpendLimitTest extends MasterFixture {
    @Test
    void additionalReplicasWaitWhileTheOthersAreReplacedAndUpdated() {
        zone.deploy(project, "web", sized("100m").replicas(2).build());
        awaitPhase("web", Phase.SERVING);
        Set<String> running = podNames();
        budget("{'hourlyMicros': 0, 'prices': 'cpu=0.001'}");
        await().until(() -> zone.application(project, "web").getStatus().admittedReplicas() != null);

        patchWeb("{'replicas': 3}");
        assertThat(awaitServingReason("web", Reason.BEYOND_SPEND_LIMIT).message())
                .contains("from 2 to 3 replicas", "statemesh bill limit");
        assertThat(podNames()).isEqualTo(running);
        await().until(() -> reasons().contains(Reason.BEYOND_SPEND_LIMIT));

        Set<String> deleted = podUids();
        zone.admin().pods().inNamespace(project).withGracePeriod(0).delete();
        await().untilAsserted(() -> assertThat(podUids()).hasSize(2).doesNotContainAnyElementsOf(deleted));

        patchWeb("{'containers': [{'name': 'web', 'image': 'sized:2'}]}");
        await().untilAsserted(() -> assertThat(images()).containsExactly("sized:2", "sized:2"));
        await().until(() ->
                zone.application(project, "web").getStatus().release().fallback() == null);

        budget("null");
        assertThat(awaitPhase("web", Phase.SERVING).getStatus().readyReplicas()).isEqualTo(3);
    }

    @Test
    void newApplicationStartsWhenTheBudgetCoversItBesideTheOthers() {
        zone.deploy(project, "web", sized("100m").replicas(2).build());
        awaitPhase("web", Phase.SERVING);
        budget("{'hourlyMicros': 399, 'prices': 'cpu=0.001'}");
        await().until(() -> zone.application(project, "web").getStatus().admittedReplicas() != null);

        zone.deploy(project, "second", sized("100m").replicas(2).build());
        awaitServingReason("second", Reason.BEYOND_SPEND_LIMIT);
        assertThat(podNames()).hasSize(2);
        budget("{'hourlyMicros': 400}");
        awaitPhase("second", Phase.SERVING);

        zone.deploy(project, "third", sized("100m").build());
        awaitServingReason("third", Reason.BEYOND_SPEND_LIMIT);
        patchWeb("{'replicas': 1}");
        awaitPhase("third", Phase.SERVING);
    }

    private void budget(String json) {
        zone.admin()
                .resources(Project.class)
                .withName(project)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        ("{'status': {'budget': " + json + "}}").replace('\'', '"'));
    }

    private void patchWeb(String spec) {
        zone.admin()
                .resources(Application.class)
                .inNamespace(project)
                .withName("web")
                .patch(PatchContext.of(PatchType.JSON_MERGE), ("{'spec': " + spec + "}").replace('\'', '"'));
    }

    /** A replacement can get the name of a deleted replica. */
    private Set<String> podUids() {
        return zone.pods(project).stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }
}
