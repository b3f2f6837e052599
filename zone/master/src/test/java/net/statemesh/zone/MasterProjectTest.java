// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Access;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Egress;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.Priority;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectQuota;
import net.statemesh.api.project.ProjectSpec;
import org.junit.jupiter.api.Test;

/** What a project allows, refuses and leaves behind; every test has projects of its own. */
class MasterProjectTest extends MasterFixture {
    @Test
    void bandwidthOfTheQuotaCanBeLoweredButNotRaised() {
        String slow = project + "-slow";
        ProjectQuota quota = new ProjectQuota(null, null, null, null, new Quantity("100M"));
        zone.addProject(slow, new ProjectSpec(null, Profile.CLOUD, quota, Priority.NORMAL, "alice"));
        String egress = "kubernetes.io/egress-bandwidth";
        String ingress = "kubernetes.io/ingress-bandwidth";
        zone.deploy(
                slow, "modest", web("web:1").annotations(Map.of(egress, "10M")).build());
        zone.deploy(
                slow,
                "greedy",
                web("web:1")
                        .annotations(Map.of(egress, "1G", ingress, "plenty"))
                        .build());

        await().untilAsserted(() -> assertThat(zone.pods(slow))
                .map(pod -> pod.getMetadata().getAnnotations())
                .map(held -> held.get(egress) + " " + held.get(ingress))
                .containsExactlyInAnyOrder("10M 100M", "100M 100M"));
    }

    @Test
    void quotaHoldsBackReplicasUntilThereIsRoom() {
        String small = project + "-small";
        zone.addProject(
                small,
                new ProjectSpec(
                        null,
                        Profile.CLOUD,
                        new ProjectQuota(new Quantity("1"), null, null, 2),
                        Priority.NORMAL,
                        "alice"));
        zone.deploy(small, "first", sized("600m").build());
        await().until(() -> zone.application(small, "first").getStatus().phase() == Phase.SERVING);
        zone.deploy(small, "second", sized("600m").build());
        await().untilAsserted(() -> assertThat(
                        condition(small, "second", ConditionTypes.SERVING).reason())
                .isEqualTo(Reason.QUOTA_EXCEEDED));
        zone.deploy(small, "third", sized("1m").build());
        await().untilAsserted(() -> assertThat(
                        condition(small, "third", ConditionTypes.ACCEPTED).reason())
                .isEqualTo(Reason.QUOTA_EXCEEDED));
        zone.admin()
                .resources(Application.class)
                .inNamespace(small)
                .withName("first")
                .delete();
        await().until(() -> zone.application(small, "second").getStatus().phase() == Phase.SERVING);
        await().until(() -> zone.application(small, "third").getStatus().phase() == Phase.SERVING);
    }

    @Test
    void priorityAboveTheProjectsIsRefusedUntilItIsRaised() {
        zone.deploy(project, "shop", web("shop:1").priority(Priority.HIGH).build());
        awaitPhase("shop", Phase.FAILED);
        Condition accepted = condition(project, "shop", ConditionTypes.ACCEPTED);
        assertThat(accepted.reason()).isEqualTo(Reason.PRIORITY_NOT_ALLOWED);
        assertThat(accepted.message()).contains("spec.priority is 'High'", "Low or Normal");
        assertThat(zone.pods(project)).isEmpty();
        // A merge patch does not conflict with the master's writes of the project's status.
        zone.admin()
                .resource(zone.project(project))
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"highestPriority\": \"High\"}}");
        awaitPhase("shop", Phase.SERVING);
    }

    @Test
    void addressOfAnotherApplicationIsRefusedUntilThatMovesAway() {
        String host = project + ".local-1.statemesh.localhost";
        zone.deploy(
                project, "first", web("shop:1").entrypoints(List.of(at(host))).build());
        awaitPhase("first", Phase.SERVING);
        zone.deploy(
                project, "later", web("shop:1").entrypoints(List.of(at(host))).build());
        awaitPhase("later", Phase.FAILED);
        Condition accepted = condition(project, "later", ConditionTypes.ACCEPTED);
        assertThat(accepted.reason()).isEqualTo(Reason.HOST_TAKEN);
        assertThat(accepted.message()).contains(host, "application 'first' has them");
        zone.change(
                project,
                "first",
                spec -> spec.toBuilder().entrypoints(List.of()).build());
        awaitPhase("later", Phase.SERVING);
    }

    @Test
    void hostOfAnotherProjectIsRefusedUntilItIsFree() {
        String host = project + ".local-1.statemesh.localhost";
        zone.deploy(
                project, "shop", web("shop:1").entrypoints(List.of(at(host))).build());
        awaitPhase("shop", Phase.SERVING);
        String rivals = project + "-rivals";
        zone.addProject(rivals, ProjectSpec.ownedBy("bob"));
        zone.deploy(rivals, "shop", web("shop:1").entrypoints(List.of(at(host))).build());
        await().until(() -> zone.application(rivals, "shop").getStatus().phase() == Phase.FAILED);
        Condition accepted = condition(rivals, "shop", ConditionTypes.ACCEPTED);
        assertThat(accepted.reason()).isEqualTo(Reason.HOST_TAKEN);
        assertThat(accepted.message()).contains(host, "project '" + project + "' has it");
        assertThat(zone.application(rivals, "shop").getStatus().hosts()).isEmpty();
        zone.admin()
                .resources(Application.class)
                .inNamespace(project)
                .withName("shop")
                .delete();
        await().until(() -> zone.application(rivals, "shop").getStatus().phase() == Phase.SERVING);
    }

    @Test
    void badSpecIsRefusedWithFieldAndValueAndMakesNothing() {
        zone.deploy(
                project,
                "shop",
                ApplicationSpec.of(container("shop:1"))
                        .entrypoints(List.of(Entrypoint.toPort(81)))
                        .build());
        awaitPhase("shop", Phase.FAILED);
        assertThat(condition(project, "shop", ConditionTypes.ACCEPTED).message())
                .contains("spec.entrypoints[0].port is '81'", "8080");
        assertThat(zone.pods(project)).isEmpty();
    }

    @Test
    void apiServerRefusesWhatTheDefinitionForbids() {
        assertThatThrownBy(() ->
                        zone.deploy(project, "shop", web("shop:1").replicas(-1).build()))
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("spec.replicas");
    }

    @Test
    void projectHasWallsAndRightsThatComeBackWhenSomebodyRemovesThem() {
        assertThat(zone.admin()
                        .namespaces()
                        .withName(project)
                        .get()
                        .getMetadata()
                        .getLabels())
                .containsEntry(Labels.PROJECT, project);
        assertThat(zone.admin()
                        .rbac()
                        .roleBindings()
                        .inNamespace(project)
                        .list()
                        .getItems())
                .singleElement()
                .satisfies(binding ->
                        assertThat(binding.getSubjects().getFirst().getName()).isEqualTo("alice"));
        assertThat(zone.project(project).getStatus().conditions())
                .filteredOn(condition -> condition.type().equals(ConditionTypes.ISOLATED))
                .singleElement()
                .satisfies(condition -> assertThat(condition.reason()).isEqualTo(Reason.DATAPATH_ABSENT));
        zone.admin().network().v1().networkPolicies().inNamespace(project).delete();
        await().untilAsserted(() -> assertThat(zone.admin()
                        .network()
                        .v1()
                        .networkPolicies()
                        .inNamespace(project)
                        .list()
                        .getItems())
                .hasSize(1));
    }

    @Test
    void anApplicationSaysWhoMayConnectAndIsNeverWithoutAWall() {
        zone.deploy(
                project,
                "vault",
                web("vault:1")
                        .access(new Access(List.of("shop", "team/front")))
                        .egress(new Egress(List.of("shop"), List.of("192.0.2.0/24")))
                        .build());
        await().untilAsserted(() -> assertThat(leftOut()).containsExactly("vault"));
        assertThat(policies())
                .filteredOn(policy -> !policy.getMetadata().getName().equals("statemesh-project"))
                .singleElement()
                .satisfies(policy -> {
                    assertThat(policy.getSpec().getPolicyTypes()).containsExactly("Ingress", "Egress");
                    assertThat(policy.getSpec().getPodSelector().getMatchLabels())
                            .containsEntry(Labels.APPLICATION, "vault");
                    assertThat(policy.getSpec().getIngress().getFirst().getFrom())
                            .extracting(peer -> peer.getPodSelector() == null
                                    ? ""
                                    : peer.getPodSelector().getMatchLabels().get(Labels.APPLICATION))
                            .containsExactly("vault", "", "shop", "front");
                });
        zone.change(project, "vault", spec -> spec.toBuilder().access(null).build());
        await().untilAsserted(() -> {
            assertThat(leftOut()).isEmpty();
            assertThat(policies())
                    .extracting(policy -> policy.getSpec().getPolicyTypes())
                    .containsExactlyInAnyOrder(List.of("Ingress"), List.of("Egress"));
        });
        zone.change(project, "vault", spec -> spec.toBuilder().egress(null).build());
        await().untilAsserted(() -> {
            assertThat(leftOut()).isEmpty();
            assertThat(policies()).hasSize(1);
        });
    }

    private List<NetworkPolicy> policies() {
        return zone.admin()
                .network()
                .v1()
                .networkPolicies()
                .inNamespace(project)
                .list()
                .getItems();
    }

    /** By the project's own policy. */
    private List<String> leftOut() {
        return policies().stream()
                .filter(policy -> policy.getMetadata().getName().equals("statemesh-project"))
                .flatMap(policy -> policy.getSpec().getPodSelector().getMatchExpressions().stream())
                .flatMap(expression -> expression.getValues().stream())
                .toList();
    }

    @Test
    void deletingAProjectEmptiesItFirst() {
        zone.deploy(project, "shop", web("shop:1").replicas(2).build());
        awaitPhase("shop", Phase.SERVING);
        zone.admin().resource(zone.project(project)).delete();
        await().untilAsserted(() -> assertThat(zone.project(project)).isNull());
        assertThat(zone.pods(project)).isEmpty();
        await().untilAsserted(() ->
                assertThat(zone.admin().namespaces().withName(project).get()).isNull());
    }

    /** As the pods of somebody's own controller have it. */
    @Test
    void podOfAnOwnerThatTheMasterDoesNotKnowGoesWithTheNamespace() {
        zone.deploy(project, "shop", web("shop:1").build());
        awaitPhase("shop", Phase.SERVING);
        ConfigMap owner = zone.admin()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(project)
                        .withName("owner")
                        .endMetadata()
                        .build())
                .create();
        Pod owned = new PodBuilder()
                .withNewMetadata()
                .withNamespace(project)
                .withName("owned")
                .endMetadata()
                .withSpec(zone.pods(project).getFirst().getSpec())
                .build();
        owned.addOwnerReference(owner);
        zone.admin().resource(owned).create();

        zone.admin().resource(zone.project(project)).delete();

        await().untilAsserted(() -> assertThat(zone.project(project)).isNull());
        assertThat(zone.admin().resource(owned).get()).isNull();
    }

    @Test
    void hostThatItsHolderGivesUpGoesToWhoWaitsForIt() {
        String host = project + ".local-1.statemesh.localhost";
        zone.deploy(
                project, "shop", web("shop:1").entrypoints(List.of(at(host))).build());
        awaitPhase("shop", Phase.SERVING);
        String rivals = project + "-rivals";
        zone.addProject(rivals, ProjectSpec.ownedBy("bob"));
        zone.deploy(rivals, "shop", web("shop:1").entrypoints(List.of(at(host))).build());
        await().until(() -> zone.application(rivals, "shop").getStatus().phase() == Phase.FAILED);

        zone.change(
                project,
                "shop",
                spec -> spec.toBuilder()
                        .entrypoints(List.of(Entrypoint.toPort(8080)))
                        .build());

        await().until(() -> zone.application(rivals, "shop").getStatus().phase() == Phase.SERVING);
        assertThat(zone.application(rivals, "shop").getStatus().hosts()).contains(host);
    }

    @Test
    void twoProjectsThatAskForOneHostAtOnceDoNotBothGetIt() {
        String host = project + ".local-1.statemesh.localhost";
        List<String> rivals = List.of(project, project + "-b", project + "-c", project + "-d");
        rivals.stream().skip(1).forEach(rival -> zone.addProject(rival, ProjectSpec.ownedBy("bob")));

        rivals.parallelStream()
                .forEach(rival -> zone.deploy(
                        rival,
                        "shop",
                        web("shop:1").entrypoints(List.of(at(host))).build()));

        await().untilAsserted(() -> assertThat(rivals)
                .allSatisfy(rival -> assertThat(
                                zone.application(rival, "shop").getStatus().phase())
                        .isIn(Phase.SERVING, Phase.FAILED)));
        assertThat(rivals)
                .filteredOn(rival ->
                        zone.application(rival, "shop").getStatus().hosts().contains(host))
                .hasSize(1);
    }

    @Test
    void pausedApplicationResumesWhenItsQuotaIsRemoved() {
        zone.deploy(project, "shop", web("shop:1").build());
        awaitPhase("shop", Phase.SERVING);
        var quota = zone.admin()
                .resource(new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withNamespace(project)
                        .withName(Pause.OUT_OF_FUNDS.quota())
                        .endMetadata()
                        .withNewSpec()
                        .addToHard("pods", new Quantity("0"))
                        .endSpec()
                        .build());
        quota.create();
        zone.admin().pods().inNamespace(project).delete();
        await().until(() ->
                condition(project, "shop", ConditionTypes.SERVING).reason().equals(Reason.OUT_OF_FUNDS));

        quota.delete();

        await().atMost(Duration.ofMinutes(2))
                .until(() -> zone.application(project, "shop").getStatus().phase() == Phase.SERVING);
    }

    @Test
    void refusedReplicaIsToldOnceAndNotTriedAgainAtOnce() {
        zone.deploy(
                project,
                "shop",
                web("shop:1").annotations(Map.of("bad key!", "x")).build());
        await().untilAsserted(() -> assertThat(
                        condition(project, "shop", ConditionTypes.SERVING).reason())
                .isEqualTo(Reason.REPLICA_NOT_CREATED));
        Application first = zone.application(project, "shop");
        assertThat(condition(project, "shop", ConditionTypes.SERVING).message())
                .contains("bad key!")
                .contains("\"shop\"");

        // what brings it back must not make it try again: another application's whole roll-out passes meanwhile
        zone.deploy(project, "other", web("other:1").replicas(3).build());
        awaitPhase("other", Phase.SERVING);

        assertThat(zone.application(project, "shop").getMetadata().getResourceVersion())
                .isEqualTo(first.getMetadata().getResourceVersion());
        await().until(() -> reasons().contains(Reason.REPLICA_NOT_CREATED));
        assertThat(reasons()).filteredOn(Reason.REPLICA_NOT_CREATED::equals).hasSize(1);
    }

    @Test
    void newProjectGetsTheDefaultQuotaOnlyOnce() {
        String name = project + "-new";
        zone.addProject(
                name,
                new ProjectSpec(
                        null,
                        Profile.CLOUD,
                        new ProjectQuota(null, null, 7, null, null, new Quantity("1Gi")),
                        Priority.NORMAL,
                        null));
        var stored = zone.admin().resources(Project.class).withName(name);
        assertThat(stored.get().getSpec().quota())
                .isEqualTo(new ProjectQuota(
                        null,
                        null,
                        7,
                        null,
                        null,
                        new Quantity("1Gi"),
                        new Quantity("20Gi"),
                        new Quantity("10Gi"),
                        new Quantity("256Mi")));

        stored.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"finalizers\":null},\"spec\":{\"quota\":null}}");

        await().until(() -> !stored.get().getFinalizers().isEmpty());
        assertThat(stored.get().getSpec().quota()).isNull();
    }
}
