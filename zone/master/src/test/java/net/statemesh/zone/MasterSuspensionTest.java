// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Phase;
import net.statemesh.api.billing.Pause;
import org.junit.jupiter.api.Test;

class MasterSuspensionTest extends MasterFixture {
    @Test
    void jobThatAllowsNoFailureRunsAgainAfterASuspension() {
        var job = zone.admin().batch().v1().jobs().inNamespace(project).withName("work");
        create("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {backoffLimit: 0,
                 template: {spec: {restartPolicy: Never, containers: [{name: main, image: work}]}}}}""");
        await().until(() -> job.get().getStatus().getReady() == 1);

        zone.suspend(project, true);
        await().until(() -> zone.pods(project).isEmpty());
        zone.suspend(project, false);

        await().until(() -> images().equals(List.of("work")));
        assertThat(job.get().getStatus().getFailed()).isNull();
        await().untilAsserted(() -> assertThat(reasons()).contains(Reason.PROJECT_SUSPENDED, Reason.PROJECT_RESUMED));
    }

    @Test
    void suspensionAndBillingEndOnlyTheirOwnPauses() {
        zone.deploy(project, "shop", web("shop:1").build());
        awaitPhase("shop", Phase.SERVING);
        zone.suspend(project, true);
        awaitServingReason("shop", Reason.PROJECT_SUSPENDED);
        await().until(() -> zone.pods(project).isEmpty());
        create("{apiVersion: v1, kind: ResourceQuota, metadata: {name: %s}, spec: {hard: {pods: '0'}}}"
                .formatted(Pause.OUT_OF_FUNDS.quota()));

        zone.suspend(project, false);

        var quotas = zone.admin().resourceQuotas().inNamespace(project);
        await().until(() -> quotas.withName(Pause.SUSPENDED.quota()).get() == null);
        assertThat(quotas.withName(Pause.OUT_OF_FUNDS.quota()).get()).isNotNull();
        assertThat(Pause.ofBilling()).doesNotContain(Pause.SUSPENDED);
    }

    @Test
    void gracePeriodOfATerminatingPodIsShortened() {
        zone.addNode("slow", "0");
        zone.kubelet().die("slow");
        create(
                "{apiVersion: v1, kind: Pod, metadata: {name: late}, spec: {nodeName: slow, containers: [{name: a, image: a}]}}");
        var pod = zone.admin().pods().inNamespace(project).withName("late");
        pod.withGracePeriod(86_400).delete();

        zone.suspend(project, true);

        await().untilAsserted(() -> assertThat(pod.get().getMetadata().getDeletionGracePeriodSeconds())
                .isEqualTo(1));
    }

    private void create(String yaml) {
        zone.admin().resource("---\n" + yaml).inNamespace(project).create();
    }
}
