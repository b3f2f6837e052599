// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.contract.admission.GuardedZone.DRY_RUN;
import static net.statemesh.contract.admission.GuardedZone.assertDenied;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Phase;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.Engine;
import net.statemesh.zone.install.Change;
import net.statemesh.zone.install.RegistryRoles;
import net.statemesh.zone.install.ZoneInstaller;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The policies that both an existing and a dedicated cluster enforce. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
abstract class CommonPolicies {
    static final String APPLICATIONS = "/apis/statemesh.net/v1alpha1/namespaces/shop/applications";
    static final String APPLICATION =
            "{apiVersion: statemesh.net/v1alpha1, kind: Application, metadata: {%s}, spec: {containers: [{name: web, image: 'web:1', ports: [{port: 80}]}], %s}}";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

    GuardedZone zone;

    abstract Engine start(Path folder);

    abstract ZoneInstaller target(ZoneInstaller installer);

    @BeforeAll
    final void install(@TempDir Path folder) {
        zone = new GuardedZone(start(folder.resolve("cluster")), this::target);
        zone.addReadyNode("node-1");
        zone.addReadyNode("node-2");
    }

    @AfterAll
    final void stop() {
        zone.close();
    }

    @Test
    void secondInstallationChangesNothing() {
        assertThat(target(new ZoneInstaller(zone.admin(), RegistryRoles.all())).plan(GuardedZone.SETTINGS))
                .filteredOn(change -> change.action() != Change.Action.KEEP)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "default"})
    void applicationServes(String project) {
        zone.administrator
                .create(
                        APPLICATIONS.replace("shop", project),
                        APPLICATION,
                        "name: plain",
                        "annotations: {example.com/team: blue}")
                .succeeded();
        await().untilAsserted(() -> assertThat(
                        zone.application(project, "plain").getStatus().phase())
                .isEqualTo(Phase.SERVING));
    }

    @Test
    void applicationCannotTurnAppArmorOff() {
        String key = "container.apparmor.security.beta.kubernetes.io/web";
        zone.owner
                .create(APPLICATIONS, APPLICATION, "name: unconfined", "annotations: {" + key + ": unconfined}")
                .succeeded();
        await().untilAsserted(() -> assertThat(zone.application("shop", "unconfined")
                        .getStatus()
                        .condition(ConditionTypes.ACCEPTED)
                        .orElseThrow()
                        .message())
                .contains("spec.annotations", key));
        assertThat(zone.pods("shop"))
                .noneMatch(pod -> pod.getMetadata().getName().startsWith("unconfined"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kube-system      | hostPID: false | kube-system is not a project
            statemesh-system | serviceAccountName: statemesh-ingress | statemesh-system is not a project
            shop             | hostNetwork: true | violates PodSecurity
            default          | hostPID: true | host namespaces
            """)
    void masterCreatesOnlyConfinedPodsInProjects(String namespace, String field, String message) {
        assertDenied(
                zone.master.create(
                        "/api/v1/namespaces/" + namespace + "/pods",
                        "{metadata: {name: p}, spec: {%s, containers: [{name: c, image: i}]}}",
                        field),
                message);
    }

    @Test
    void masterCannotChangeTheImageOfAnotherPod() {
        String pods = "/api/v1/namespaces/kube-system/pods";
        zone.administrator
                .create(pods, "{metadata: {name: proxy}, spec: {containers: [{name: c, image: i}]}}")
                .succeeded();
        assertDenied(
                zone.master.patch(
                        pods + "/proxy", ApiClient.STRATEGIC_PATCH, "{spec: {containers: [{name: c, image: other}]}}"),
                "may not change the containers");
    }

    @Test
    void masterCannotWidenItsProjects() {
        assertDenied(
                zone.master.merge(
                        "/api/v1/namespaces/kube-system", "{metadata: {labels: {statemesh.net/project: kube-system}}}"),
                "is not a project");
        assertDenied(zone.master.delete("/api/v1/namespaces/statemesh-users"), "is not a project");
        assertDenied(
                zone.master.merge(
                        "/api/v1/namespaces/shop", "{metadata: {labels: {%s: privileged}}}", Labels.POD_SECURITY),
                "only to baseline");
    }

    @Test
    void masterGetsNoCredentialsOutsideOfProjects() {
        String binding =
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: %s, metadata: {name: statemesh-project}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: statemesh-project-owner}}";
        assertDenied(
                zone.master.apply(
                        RBAC + "/namespaces/kube-system/rolebindings/statemesh-project",
                        "test",
                        binding,
                        "RoleBinding"),
                "is not a project");
        assertDenied(
                zone.master.create(RBAC + "/namespaces/statemesh-system/rolebindings", binding, "RoleBinding"),
                "may not bind a ClusterRole");
        assertDenied(
                zone.master.create(RBAC + "/clusterrolebindings", binding, "ClusterRoleBinding"),
                "in the whole cluster");
        assertDenied(
                zone.master.create(
                        "/api/v1/namespaces/statemesh-system/secrets",
                        "{metadata: {name: t, annotations: {kubernetes.io/service-account.name: statemesh-ingress}}, type: kubernetes.io/service-account-token}"),
                "service account tokens");
    }

    @Test
    void misspelledRuleIsRejectedInsteadOfPruned() {
        zone.owner
                .create(
                        APPLICATIONS,
                        APPLICATION,
                        "name: guarded",
                        "entrypoints: [{port: 80, rules: {allowFrom: [10.0.0.0/8], requestHeaders: {set: {X-Any: name}}}}]")
                .succeeded();
        String path = APPLICATIONS + "/guarded";
        String patch = "{spec: {entrypoints: [{port: 80, %s}]}}";

        assertDenied(
                zone.owner.merge(path, patch, "rules: {alowFrom: [10.0.0.0/8]}"),
                "unknown field \"alowFrom\" in spec.entrypoints[].rules; use one of allowFrom,");
        assertDenied(zone.owner.merge(path + "?fieldValidation=Ignore", patch, "rule: {}"), "unknown field \"rule\"");
        assertDenied(zone.owner.merge(path, patch, "rules: {limits: {perSec: 1}}"), "unknown field \"perSec\"");
        assertThat(zone.owner.get(path).text("/spec/entrypoints/0/rules/allowFrom/0"))
                .isEqualTo("10.0.0.0/8");
    }

    @Test
    void storageQuotaLimitsClaims() {
        zone.addProject("small", ProjectSpec.ownedBy("alice"));
        zone.administrator
                .merge("/apis/statemesh.net/v1alpha1/projects/small", "{spec: {quota: {storage: 1Gi}}}")
                .succeeded();
        String claims = "/api/v1/namespaces/small/persistentvolumeclaims" + DRY_RUN;
        String claim =
                "{metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}}";

        await().untilAsserted(() -> assertDenied(zone.owner.create(claims, claim, "2Gi"), "exceeded quota"));
        zone.owner.create(claims, claim, "1Gi").succeeded();
    }
}
