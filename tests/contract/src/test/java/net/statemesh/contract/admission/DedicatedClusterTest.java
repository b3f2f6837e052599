// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.contract.engine.Answer;
import net.statemesh.contract.engine.Engine;
import net.statemesh.contract.engine.RealKubernetes;
import net.statemesh.zone.install.ZoneInstaller;
import net.statemesh.zone.usage.MeasuredQuotas;
import net.statemesh.zone.usage.NodeReader;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kubernetes")
class DedicatedClusterTest extends CommonPolicies {
    @Override
    Engine start(Path folder) {
        return RealKubernetes.startDedicated(folder);
    }

    @Override
    ZoneInstaller target(ZoneInstaller installer) {
        return installer.onControlMachines();
    }

    @Test
    void releaseNamesTheAuthenticatedUser() {
        zone.owner
                .create(APPLICATIONS, APPLICATION, "name: signed, annotations: {statemesh.net/author: bob}", "")
                .succeeded();
        await().untilAsserted(() -> assertThat(authors()).containsExactly("alice"));

        Answer scaled = zone.administrator
                .merge(APPLICATIONS + "/signed", "{metadata: {annotations: null}, spec: {replicas: 2}}")
                .succeeded();
        assertThat(scaled.text("/metadata/annotations/statemesh.net~1author")).endsWith(":alice");

        zone.administrator
                .merge(APPLICATIONS + "/signed", "{spec: {restartNonce: again}}")
                .succeeded();
        await().untilAsserted(() -> assertThat(authors()).containsExactly("alice", "admin"));
    }

    @Test
    void projectBeyondItsQuotaOfApiObjectsCanOnlyDelete() throws Exception {
        zone.addProject("hoard", ProjectSpec.ownedBy("alice"));
        String maps = "/api/v1/namespaces/hoard/configmaps";
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}";
        String pods = "/api/v1/namespaces/hoard/pods" + GuardedZone.DRY_RUN;
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}]}}";
        await().untilAsserted(() -> zone.owner.create(maps, map, "old").succeeded());

        whileUsing(
                300L << 20,
                () -> GuardedZone.assertDenied(
                        zone.owner.create(maps + GuardedZone.DRY_RUN, map, "new"), "quota apiObjects"));
        GuardedZone.assertDenied(zone.owner.merge(maps + "/old", "{data: {a: b}}"), "quota apiObjects");
        zone.owner
                .create(maps.replace("hoard", "shop") + GuardedZone.DRY_RUN, map, "new")
                .succeeded();
        await().untilAsserted(() -> zone.master.create(pods, pod).succeeded());

        whileUsing(600L << 20, () -> GuardedZone.assertDenied(zone.master.create(pods, pod), "quota apiObjects"));
        zone.owner.delete(maps + "/old").succeeded();

        whileUsing(0, () -> zone.owner.create(maps, map, "new").succeeded());
    }

    @Test
    void serviceAccountAlwaysNamesItsCreator() {
        String accounts = "/api/v1/namespaces/shop/serviceaccounts";
        String author = "/metadata/annotations/statemesh.net~1author";
        String account = "{apiVersion: v1, kind: ServiceAccount, metadata: {name: %s}}";

        assertThat(zone.owner.create(accounts, account, "plain").succeeded().text(author))
                .endsWith(":alice");
        zone.owner
                .create(accounts, account, "signed, annotations: {statemesh.net/author: bob}")
                .succeeded();
        assertThat(zone.administrator
                        .merge(accounts + "/signed", "{metadata: {annotations: null}}")
                        .succeeded()
                        .text(author))
                .endsWith(":alice");
        zone.owner.merge(accounts + "/default", "{metadata: {labels: {a: b}}}").succeeded();
    }

    @Test
    void ownerCannotEndASuspension() {
        zone.addProject("spam", ProjectSpec.ownedBy("alice"));
        String namespace = "/api/v1/namespaces/spam";
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}]}}";
        await().untilAsserted(() -> zone.master.create(namespace + "/pods", pod).succeeded());

        zone.suspend("spam", true);

        await().until(() -> zone.pods("spam").isEmpty());
        await().untilAsserted(() -> assertThat(Pause.inRefusal(zone.master
                        .create(namespace + "/pods" + GuardedZone.DRY_RUN, pod)
                        .message()))
                .hasValue(Pause.SUSPENDED));
        await().untilAsserted(() -> assertThat(zone.owner
                        .get(namespace + "/events?fieldSelector=reason%3DProjectSuspended")
                        .text("/items/0/message"))
                .isEqualTo("Phishing"));
        GuardedZone.assertDenied(
                zone.owner.delete(namespace + "/resourcequotas/" + Pause.SUSPENDED.quota()), "cannot delete");
        zone.suspend("spam", false);
        await().untilAsserted(() -> zone.master
                .create(namespace + "/pods" + GuardedZone.DRY_RUN, pod)
                .succeeded());
    }

    @Test
    void nameOfADeletedProjectStaysWithItsOwner() {
        String projects = "/apis/" + ApiGroup.API_VERSION + "/projects";
        Runnable delete = () -> {
            zone.administrator.delete(projects + "/former").succeeded();
            await().until(() -> zone.project("former") == null);
        };
        zone.addProject("former", ProjectSpec.ownedBy("alice"));
        delete.run();

        String maps = "/api/v1/namespaces/statemesh-system/configmaps";
        GuardedZone.assertDenied(zone.administrator.delete(maps + "/deleted-projects"), "--reuse-name");
        GuardedZone.assertDenied(
                zone.administrator.delete(maps + "?fieldSelector=metadata.name%3Ddeleted-projects"), "--reuse-name");
        zone.administrator
                .create(maps, "{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}")
                .succeeded();
        zone.administrator.delete(maps + "/other").succeeded();

        // Deleting the refused project must not free the name.
        for (int i = 0; i < 2; i++) {
            zone.administrator
                    .create(
                            projects,
                            "{apiVersion: %s, kind: Project, metadata: {name: former}, spec: {owner: eve}}",
                            ApiGroup.API_VERSION)
                    .succeeded();
            await().untilAsserted(
                            () -> assertThat(zone.project("former").getStatus().conditions())
                                    .anyMatch(condition -> condition.reason().equals(Reason.NAME_RETIRED)));
            assertThat(zone.admin().namespaces().withName("former").get()).isNull();
            delete.run();
        }
        zone.addProject("former", ProjectSpec.ownedBy("alice"));
    }

    private void whileUsing(long bytes, ThrowingRunnable assertion) throws Exception {
        try (KubernetesClient master = zone.engine.fabric8("statemesh:master", SystemNames.MASTERS_GROUP);
                NodeReader nodes = new NodeReader(SSLContext.getDefault(), URI::create);
                MeasuredQuotas _ = new MeasuredQuotas(
                        master,
                        "master",
                        () -> true,
                        Optional::empty,
                        new MeasuredQuotas.NodeDisks(nodes, nodes),
                        _ -> Map.of("hoard", bytes))) {
            await().untilAsserted(assertion);
        }
    }

    private List<String> authors() {
        return zone.releases("shop").stream()
                .map(Release::getSpec)
                .filter(spec -> spec.application().equals("signed"))
                .map(ReleaseSpec::changedBy)
                .toList();
    }

    @Nested
    class Nodes extends NodeGrants {
        Nodes() {
            super(zone);
        }
    }

    @Nested
    class Restrictions extends OwnerRestrictions {
        Restrictions() {
            super(zone);
        }
    }

    @Nested
    class Workloads extends OwnerWorkloads {
        Workloads() {
            super(zone);
        }
    }
}
