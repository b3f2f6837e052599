// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.Engine;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.install.ControlNodes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A zone comes to a cluster, is brought up to date, and leaves it as it was. */
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(300)
abstract class InstallContract {
    /** The garbage collector of Kubernetes gets to know new kinds every half a minute, and ends no replica before. */
    private static final String PATIENCE_SECONDS = "60";

    private static final String ROLES = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
    private static final String SYSTEM = "/api/v1/namespaces/statemesh-system";

    private Path folder = Path.of("");
    private Engine engine;
    ApiClient admin;
    ZoneCommand zone;

    abstract Engine start(Path folder);

    @BeforeAll
    final void startEngine(@TempDir Path temporary) {
        folder = temporary;
        engine = start(temporary);
        admin = engine.admin();
        zone = commands("admin", "system:masters");
        Contract.await()
                .until(() -> admin.get("/api/v1/namespaces/default/serviceaccounts/default")
                                .code()
                        == 200);
    }

    @AfterAll
    final void stopEngine() {
        admin.close();
        engine.close();
    }

    @AfterEach
    final void leave() {
        StateMeshCommand.Result left = zone.run("uninstall", "--with-projects", "--yes", "--timeout", PATIENCE_SECONDS);
        assertThat(left.exitCode()).as(left.err()).isZero();
    }

    private ZoneCommand commands(String user, String... groups) {
        Path kubeconfig = folder.resolve(user + ".kubeconfig");
        engine.kubeconfig(user, groups).store(kubeconfig);
        return new ZoneCommand(kubeconfig, folder);
    }

    /** Masters run in the test. */
    private static StateMeshCommand.Result install(ZoneCommand zone, String... more) {
        String[] options = new String[5 + more.length];
        System.arraycopy(new String[] {"--name", "z", "--domain", "example.net", "--outside"}, 0, options, 0, 5);
        System.arraycopy(more, 0, options, 5, more.length);
        return zone.run("install", options);
    }

    @Test
    void zoneLeavesTheClusterAsItWas() {
        Dump before = Dump.of(admin);
        StateMeshCommand.Result installed = install(zone);
        assertThat(installed.exitCode()).as(installed.err()).isZero();
        assertThat(installed.out().lines())
                .contains("  + namespace statemesh-system", "  + clusterrole statemesh-master", "  + project default");
        assertThat(Dump.of(admin).objects().keySet())
                .contains(
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions /applications.statemesh.net",
                        ROLES + " /statemesh-master",
                        "/api/v1/configmaps statemesh-system/zone",
                        "/apis/statemesh.net/v1alpha1/projects /default");
        StateMeshCommand.Result removed = zone.run("uninstall", "--yes");
        assertThat(removed.exitCode()).as(removed.err()).isZero();
        assertThat(removed.out().lines())
                .contains("  - namespace statemesh-system", "  - clusterrole statemesh-ingress", "  - project default");
        Contract.await().untilAsserted(() -> assertThat(Dump.of(admin)).isEqualTo(before));
        assertThat(zone.run("uninstall", "--yes").err()).contains("unchanged  no zone is installed");
    }

    @Test
    void runThatIsNotOverKeepsTheZone() {
        assertThat(install(zone).exitCode()).isZero();
        admin.create(
                "/apis/statemesh.net/v1alpha1/namespaces/default/runs",
                "{apiVersion: statemesh.net/v1alpha1, kind: Run, metadata: {name: import}, spec: {image: 'tool:1'}}");

        StateMeshCommand.Result refused = zone.run("uninstall", "--yes");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("SM-INSTALL-003", "run default/import");
        admin.delete("/apis/statemesh.net/v1alpha1/namespaces/default/runs/import");
    }

    @Test
    @Tag("slow")
    void zoneThatWorkedLeavesTheClusterAsItWas() {
        Dump before = Dump.of(admin).withoutTraces();
        assertThat(install(zone).exitCode()).isZero();
        try (KubernetesClient client = engine.fabric8("statemesh:master", "statemesh:masters");
                KubernetesClient customer = engine.fabric8("customer", "system:masters");
                Master master = Master.start(client, MasterConfig.oneOfSeveral("statemesh:master"))) {
            master.ready().join();
            assertThat(install(zone).err())
                    .as("what a master writes all the time is its own")
                    .contains("unchanged  zone z");
            customer.resource(application("shop")).create();
            customer.resource(strangersPod()).create();
            String policies = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies";
            Contract.await()
                    .until(() -> admin.get(policies).body().path("items").size() == 2);
            Contract.await()
                    .until(() -> admin.get("/api/v1/namespaces/default/pods")
                                    .body()
                                    .path("items")
                                    .size()
                            == 2);
            Dump inUse = Dump.of(admin).withoutTraces();
            StateMeshCommand.Result refused = zone.run("uninstall", "--yes");
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err()).contains("SM-INSTALL-003", "application default/shop");
            assertThat(Dump.of(admin).withoutTraces().objects().keySet())
                    .containsAll(inUse.objects().keySet());
            StateMeshCommand.Result removed =
                    zone.run("uninstall", "--yes", "--with-projects", "--timeout", PATIENCE_SECONDS);
            assertThat(customer.resource(strangersPod()).get()).isNotNull();
            customer.resource(strangersPod()).withGracePeriod(0).delete();
            assertThat(removed.exitCode())
                    .as(() -> removed.err()
                            + admin.get("/apis/statemesh.net/v1alpha1/projects").body())
                    .isZero();
        }
        Contract.await()
                .untilAsserted(() -> assertThat(Dump.of(admin).withoutTraces()).isEqualTo(before));
    }

    /** As a kubelet does, only more often. */
    @Test
    @Tag("slow")
    void nodesKeepWhatTheirKubeletsWriteMeanwhile() throws InterruptedException {
        String node = "/api/v1/nodes/" + Contract.uniqueName("busy");
        String conditions = "{status: {conditions: [{type: %s, status: 'True', reason: '%d'}]}}";
        admin.create("/api/v1/nodes", "{metadata: {name: %s}}", node.substring(node.lastIndexOf('/') + 1))
                .succeeded();
        assertThat(install(zone).exitCode()).isZero();
        AtomicBoolean leaving = new AtomicBoolean();
        Thread kubelet = Thread.ofVirtual().start(() -> {
            try (ApiClient writer = engine.admin()) {
                for (int i = 0; !leaving.get(); i++) {
                    writer.patch(node + "/status", ApiClient.STRATEGIC_PATCH, conditions, "Ready", i);
                }
            }
        });
        try {
            Contract.await()
                    .until(() ->
                            admin.get(node).text("/status/conditions/0/type").equals("Ready"));
            for (int i = 0; i < 5; i++) {
                admin.patch(node + "/status", ApiClient.STRATEGIC_PATCH, conditions, "Alive", i)
                        .succeeded();
                assertThat(install(zone).exitCode()).isZero();
                StateMeshCommand.Result removed = zone.run("uninstall", "--yes");
                assertThat(removed.exitCode()).as(removed.err()).isZero();
                assertThat(admin.get(node).body().at("/status/conditions"))
                        .extracting(condition -> condition.path("type").asText())
                        .containsExactly("Ready");
            }
        } finally {
            leaving.set(true);
            kubelet.join();
            admin.delete(node);
        }
    }

    /** In the namespace {@code default}, and none of the zone's business. */
    private static Pod strangersPod() {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("stranger")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("c")
                .withImage("x:1")
                .endContainer()
                .endSpec()
                .build();
    }

    private static Application application(String name) {
        Application application = new Application();
        application.getMetadata().setNamespace("default");
        application.getMetadata().setName(name);
        application.setSpec(ApplicationSpec.of(ContainerSpec.of("web", "x:1")).build());
        return application;
    }

    @Test
    @Tag("slow")
    void secondInstallationWritesOnlyWhatIsNew() {
        assertThat(install(zone).exitCode()).isZero();
        Dump first = Dump.of(admin);
        StateMeshCommand.Result second = install(zone);
        assertThat(second.err()).as(second.out()).contains("unchanged  zone z");
        assertThat(second.out().lines()).singleElement().asString().endsWith("objects stay as they are");
        assertThat(Dump.of(admin)).isEqualTo(first);
        StateMeshCommand.Result third = install(zone, "--https-port", "8443");
        assertThat(third.out().lines()).contains("  ~ configmap statemesh-system/zone: data.httpsPort");
        assertThat(admin.get(SYSTEM + "/configmaps/zone").text("/data/httpsPort"))
                .isEqualTo("8443");
    }

    @Test
    @Tag("slow")
    void zoneOfAnotherVersionIsBroughtUpToDate() {
        assertThat(install(zone).exitCode()).isZero();
        Dump wanted = Dump.of(admin).withoutTraces();
        String rules = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: %s}, rules: []}";
        for (String role : new String[] {"statemesh-former", "statemesh-master"}) {
            admin.apply(ROLES + "/" + role, "statemesh-install", rules, role).succeeded();
        }
        String installed = admin.get(SYSTEM + "/configmaps/installed").text("/data/objects");
        admin.merge(
                        SYSTEM + "/configmaps/installed",
                        "{data: {objects: \"%s\"}}",
                        (installed + "\nrbac.authorization.k8s.io/v1 ClusterRole /statemesh-former"
                                        + "\nformer.example.net/v1 Forgotten ns/name")
                                .replace("\n", "\\n"))
                .succeeded();
        StateMeshCommand.Result upgraded = install(zone);
        assertThat(upgraded.exitCode()).as(upgraded.err()).isZero();
        assertThat(upgraded.out().lines())
                .contains("  ~ clusterrole statemesh-master: rules", "  - clusterrole statemesh-former")
                .noneMatch(line -> line.contains("forgotten"));
        assertThat(Dump.of(admin).withoutTraces()).isEqualTo(wanted);
    }

    @Test
    @Tag("slow")
    void rehearsalSaysWhatWouldChangeAndChangesNothing() {
        Dump before = Dump.of(admin);
        StateMeshCommand.Result rehearsed = install(zone, "--dry-run");
        assertThat(rehearsed.exitCode()).as(rehearsed.err()).isZero();
        assertThat(rehearsed.out().lines())
                .contains("  + namespace statemesh-system", "  + configmap statemesh-system/zone");
        assertThat(Dump.of(admin)).isEqualTo(before);
        assertThat(install(zone).out()).isEqualTo(rehearsed.out());
        Dump installed = Dump.of(admin);
        assertThat(zone.run("uninstall", "--dry-run").out().lines()).contains("  - clusterrole statemesh-master");
        assertThat(Dump.of(admin)).isEqualTo(installed);
    }

    @Test
    void presentNodesAreMarkedAsTrustedUnlessMachinesWereInvited() {
        String name = Contract.uniqueName("own");
        String node = "/api/v1/nodes/" + name;
        String bindings = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";
        String[] options = {"--name=z", "--domain=example.net", "--image=registry.invalid/zone:1", "--timeout=0"};
        admin.create("/api/v1/nodes", "{metadata: {name: %s}}", name).succeeded();
        for (String binding : new String[] {"statemesh-invited-renew", "statemesh-invited-ask"}) {
            admin.create(
                            bindings,
                            "{metadata: {name: %s}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: none}}",
                            binding)
                    .succeeded();
        }

        assertThat(zone.run("install", options).err()).contains("has invited machines", ControlNodes.LABEL);
        assertThat(install(zone).exitCode()).isZero();
        assertThat(admin.get(bindings + "/statemesh-invited-ask").code()).isEqualTo(404);

        admin.delete(bindings + "/statemesh-invited-renew").succeeded();
        assertThat(zone.run("install", options).exitCode()).isZero();
        assertThat(admin.get(node).body().at("/metadata/labels").has(ControlNodes.LABEL))
                .isTrue();
        assertThat(zone.run("uninstall", "--yes").exitCode()).isZero();
        assertThat(admin.get(node).body().at("/metadata/labels").has(ControlNodes.LABEL))
                .isFalse();
        admin.delete(node);
    }

    @Test
    @Tag("slow")
    void secondProjectWaitsForIsolationOrForTheAdministratorsConsent() {
        String project = "/apis/statemesh.net/v1alpha1/projects/second";
        assertThat(install(zone).exitCode()).isZero();
        try (KubernetesClient client = engine.fabric8("statemesh:master", "statemesh:masters");
                Master master = Master.start(client, MasterConfig.oneOfSeveral("statemesh:master"))) {
            master.ready().join();
            admin.create(
                            "/apis/statemesh.net/v1alpha1/projects",
                            "{apiVersion: statemesh.net/v1alpha1, kind: Project, metadata: {name: second}, spec: {}}")
                    .succeeded();

            Contract.await()
                    .untilAsserted(() ->
                            assertThat(admin.get(project).body().toString()).contains("IsolationUnavailable"));
            assertThat(admin.get("/api/v1/namespaces/second").code()).isEqualTo(404);

            assertThat(install(zone, "--allow-unisolated").exitCode()).isZero();
            Contract.await()
                    .until(() -> admin.get(project).text("/status/phase").equals("Ready"));
            assertThat(zone.run("uninstall", "--yes", "--with-projects").exitCode())
                    .isZero();
        }
    }

    @Test
    void objectsOfSomebodyElseStay() {
        admin.create(ROLES, "{metadata: {name: statemesh-ingress}, rules: []}").succeeded();
        Dump before = Dump.of(admin);
        StateMeshCommand.Result refused = install(zone);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("SM-INSTALL-007", "clusterrole statemesh-ingress");
        assertThat(Dump.of(admin)).isEqualTo(before);
        admin.delete(ROLES + "/statemesh-ingress").succeeded();
    }

    @Test
    void whoMayNotIsToldSoAndNothingChanges() {
        Dump before = Dump.of(admin);
        StateMeshCommand.Result refused = install(commands("somebody"));
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err()).contains("SM-INSTALL-008", "somebody");
        assertThat(Dump.of(admin)).isEqualTo(before);
    }
}
