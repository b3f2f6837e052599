// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import net.statemesh.api.Annotations;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.billing.Pause;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Kubeconfig;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.ingress.limit.PeerGroup;
import net.statemesh.ingress.route.KubernetesRoutes;
import net.statemesh.ingress.route.LiveRoutes;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The router beside a real API server that comes and goes. */
class RouterWatchTest {
    private static final String PROJECT = "shops";
    private static final String APPLICATION = "shop";

    @TempDir
    private Path folder;

    private ApiServer api;
    private KubernetesClient client;
    private CertificateAuthority zone;
    private RouterFixture fixture;
    private Backend backend;

    @BeforeEach
    void start() throws Exception {
        Path pki = folder.resolve("pki");
        zone = CertificateAuthority.create(
                "zone", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        zone.store(pki.resolve("ca.crt"), pki.resolve("ca.key"));
        AlternativeNames loopback = new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1")));
        zone.issue(new Subject("kube"), loopback, Usage.CLIENT_AND_SERVER, Duration.ofHours(1))
                .store(pki.resolve("api.crt"), pki.resolve("api.key"));
        // Any listener on port 0 could take an ephemeral port while the API server restarts.
        api = startApi(FreePorts.one());
        client = connect("admin", "system:masters", folder.resolve("kubeconfig"));
        fixture = RouterFixture.watching(folder, folder.resolve("kubeconfig"));
        backend = fixture.backend(Backend.answering("hello"));
        client.load(Application.class.getResourceAsStream("/net/statemesh/api/crd/applications.yaml"))
                .serverSideApply();
        for (String namespace : List.of(SystemNames.NAMESPACE, PROJECT)) {
            client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(namespace)
                            .endMetadata()
                            .build())
                    .serverSideApply();
        }
        client.resource(RouterFixture.ZONE.toConfigMap()).create();
    }

    @AfterEach
    void stop() {
        fixture.close();
        client.close();
        api.close();
    }

    private KubernetesClient connect(String user, String group, Path kubeconfig) throws Exception {
        Identity identity =
                zone.issue(new Subject(user, group), AlternativeNames.NONE, Usage.CLIENT, Duration.ofHours(1));
        new Kubeconfig(
                        "test",
                        user,
                        URI.create("https://127.0.0.1:" + api.port()),
                        zone.certificate(),
                        identity,
                        "default")
                .store(kubeconfig);
        Config access = Config.fromKubeconfig(kubeconfig.toFile());
        access.setClientKeyAlgo("EC");
        return new KubernetesClientBuilder().withConfig(access).build();
    }

    private ApiServer startApi(int port) throws Exception {
        Path pki = folder.resolve("pki");
        return ApiServer.start(new ApiServerConfig(
                folder.resolve("api"),
                List.of("127.0.0.1:" + port),
                pki.resolve("api.crt"),
                pki.resolve("api.key"),
                pki.resolve("ca.crt"),
                pki.resolve("api.crt"),
                pki.resolve("api.key"),
                pki.resolve("ca.crt"),
                new NodeLabels(Labels.GIVEN_TO_NODES, Labels.SAID_ONCE_BY_NODES)));
    }

    @Test
    void suspendedProjectHasNoRoutesEvenIfItsReplicaRuns() {
        deploy();
        makePod("shop-1", true);
        awaitStatus(200);
        var quota = client.resource(new ResourceQuotaBuilder()
                .withMetadata(ObjectMetadata.named(PROJECT, Pause.SUSPENDED.quota()))
                .build());

        quota.create();
        awaitStatus(404);

        quota.delete();
        awaitStatus(200);
    }

    @Test
    @Tag("slow")
    void routerThatCannotListSuspensionsAddsNoProject() throws Exception {
        deploy();
        declareSuspensions();
        LiveRoutes saved = new LiveRoutes();
        saved.apply(RouterFixture.ZONE, List.of(), List.of());
        LiveRoutes unsaved = new LiveRoutes();
        try (KubernetesClient router = withEarlierRoles();
                KubernetesRoutes fresh = new KubernetesRoutes(router, unsaved);
                KubernetesRoutes restarted = new KubernetesRoutes(router, saved)) {
            fresh.start();
            restarted.start();
            await().until(restarted::isSynced);
            assertThat(saved.keys()).doesNotContain("shops/shop");
            assertThat(unsaved.get().zone()).isNull();

            allow("resourcequotas");
            await().until(() ->
                    saved.keys().contains("shops/shop") && unsaved.keys().contains("shops/shop"));
        }
    }

    @Test
    @Tag("slow")
    void routerFollowsReplicasThroughoutAnUpgradeOfItsRoles() throws Exception {
        deploy();
        LiveRoutes live = new LiveRoutes();
        try (KubernetesClient router = withEarlierRoles()) {
            try (KubernetesRoutes watch = new KubernetesRoutes(router, live)) {
                watch.start();
                await().until(() -> live.keys().contains("shops/shop"));
            }
            declareSuspensions();
            makePod("shop-1", true);
            try (KubernetesRoutes watch = new KubernetesRoutes(router, live)) {
                watch.start();
                await().until(watch::isSynced);
                assertThat(live.saved().applications())
                        .filteredOn(routes -> routes.key().equals("shops/shop"))
                        .singleElement()
                        .satisfies(routes -> assertThat(routes.alive()).hasSize(1));
            }
        }
    }

    @Test
    @Tag("slow")
    void routerThatCannotListSuspensionsServesOnlyRoutesWithReplicas() throws Exception {
        deploy();
        makePod("shop-1", true);
        LiveRoutes live = new LiveRoutes();
        try (KubernetesClient router = withEarlierRoles()) {
            try (KubernetesRoutes watch = new KubernetesRoutes(router, live)) {
                watch.start();
                await().until(() -> live.keys().contains("shops/shop"));
            }
            declareSuspensions();
            try (KubernetesRoutes watch = new KubernetesRoutes(router, live)) {
                watch.start();
                await().until(watch::isSynced);
                assertThat(live.keys()).contains("shops/shop");

                client.pods()
                        .inNamespace(PROJECT)
                        .withName("shop-1")
                        .withGracePeriod(0)
                        .delete();
                await().until(() -> !live.keys().contains("shops/shop"));

                makePod("shop-2", true);
                await().until(() -> live.keys().contains("shops/shop"));
            }
        }
    }

    private void declareSuspensions() {
        client.resource(RouterFixture.ZONE.toConfigMap())
                .edit(settings -> settings.edit()
                        .editMetadata()
                        .addToAnnotations(Annotations.SUSPENSIONS, "true")
                        .endMetadata()
                        .build());
    }

    private KubernetesClient withEarlierRoles() throws Exception {
        List.of("applications", "ingresses", "pods", "nodes", "services", "configmaps")
                .forEach(this::allow);
        return connect("router", "routers", folder.resolve("router.kubeconfig"));
    }

    private void allow(String resource) {
        client.resourceList("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: %1$s}
                rules: [{apiGroups: ['*'], resources: [%1$s], verbs: [get, list, watch]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %1$s}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: routers}]
                """.formatted(resource)).create();
    }

    @Test
    @Tag("slow")
    void applicationIsServedWhenItsReplicaIsReady() {
        deploy();
        makePod("shop-1", false);
        awaitStatus(503);

        ready("shop-1");
        awaitStatus(200);

        client.pods().inNamespace(PROJECT).withName("shop-1").withGracePeriod(0).delete();
        awaitStatus(503);

        client.resources(Application.class)
                .inNamespace(PROJECT)
                .withName(APPLICATION)
                .delete();
        awaitStatus(404);
    }

    @Test
    void peersAreTheControlAndEdgeMachinesOfTheSettings() {
        try (KubernetesRoutes watch = new KubernetesRoutes(client, new LiveRoutes())) {
            watch.start();
            client.resource(RouterFixture.ZONE.toConfigMap())
                    .edit(settings -> settings.edit()
                            .addToData(RouterMachines.CONTROL_PEERS_KEY, "127.0.0.2,127.0.0.3")
                            .addToData(RouterMachines.EDGE_PEERS_KEY, "127.0.0.4,nonsense")
                            .build());

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(watch.peerRouters())
                            .map(InetAddress::getHostAddress)
                            .containsExactly("127.0.0.2", "127.0.0.3", "127.0.0.4"));
            assertThat(new PeerDiscovery(watch::peerRouters).group()).isEqualTo(PeerGroup.NONE);
        }
    }

    @Test
    @Tag("slow")
    void routerServesOnWhileTheApiIsAway() throws Exception {
        deploy();
        makePod("shop-1", true);
        awaitStatus(200);
        int port = api.port();

        api.close();
        assertThat(status()).as("the API is away").isEqualTo(200);
        fixture.restart(() -> {});
        assertThat(status()).as("the router was restarted meanwhile").isEqualTo(200);

        api = startApi(port);
        makePod("shop-2", false);
        client.pods().inNamespace(PROJECT).withName("shop-1").withGracePeriod(0).delete();
        awaitStatus(503);
        ready("shop-2");
        awaitStatus(200);
    }

    @Test
    @Tag("slow")
    void ingressIsServedUntilItsNodeDiesAndAlsoFromSavedRoutes() throws Exception {
        deployChart();
        awaitStatus(200);

        create("{apiVersion: v1, kind: Node, metadata: {name: node-1}}");
        client.nodes()
                .withName("node-1")
                .editStatus(node -> node.edit()
                        .editOrNewStatus()
                        .addNewCondition()
                        .withType(ConditionTypes.ALIVE)
                        .withStatus(Condition.FALSE)
                        .withReason(Reason.NODE_DEAD)
                        .endCondition()
                        .endStatus()
                        .build());
        awaitStatus(503);
        client.nodes().withName("node-1").delete();
        awaitStatus(200);

        int port = api.port();
        api.close();
        fixture.restart(() -> {});
        assertThat(status()).as("from the saved routes").isEqualTo(200);
        api = startApi(port);
        client.services().inNamespace(PROJECT).withName("chart").delete();
        awaitStatus(503);
        client.network().v1().ingresses().inNamespace(PROJECT).withName("chart").delete();
        awaitStatus(404);
    }

    @Test
    @Tag("slow")
    void routerThatMayNotListIngressesForgetsThemAndServesApplications() {
        deployChart();
        awaitStatus(200);
        create("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: earlier},
                 rules: [{apiGroups: ['', statemesh.net], resources: [applications, pods, nodes, configmaps], verbs: [list, watch]}]}""");
        create("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: earlier},
                 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: earlier},
                 subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: router}]}""");
        Identity router = zone.issue(new Subject("router"), AlternativeNames.NONE, Usage.CLIENT, Duration.ofHours(1));

        fixture.restart(() -> new Kubeconfig(
                        "test",
                        "router",
                        URI.create("https://127.0.0.1:" + api.port()),
                        zone.certificate(),
                        router,
                        "default")
                .store(folder.resolve("kubeconfig")));

        awaitStatus(404);
        deploy();
        makePod("shop-1", true);
        awaitStatus(200);
        await().until(() -> fixture.metric("api_watched") == 1);
    }

    @Test
    void requestForAnApplicationThatSleepsIsReportedAndAnsweredByItsFirstReplica() {
        create(
                "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: statemesh-system, name: traffic}, data: {other: stays}}");
        deploy();
        client.resources(Application.class)
                .inNamespace(PROJECT)
                .withName(APPLICATION)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"autoscaling\": {\"minReplicas\": 0, \"maxReplicas\": 1}}}");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !fixture.router().routes().demands().isEmpty());

        RawClient waiting = fixture.connect().get("/");

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(client.configMaps()
                                .inNamespace(SystemNames.NAMESPACE)
                                .withName(SystemNames.TRAFFIC_CONFIG_MAP)
                                .get()
                                .getData()
                                .values())
                        .contains("stays")
                        .anyMatch(report -> report.contains(PROJECT + "/" + APPLICATION)));
        makePod("shop-1", true);
        assertThat(waiting.read().body()).isEqualTo("hello");
    }

    @Test
    void consolesHostLeadsOnlyToItsPodInTheZonesNamespace() {
        String host = ConsoleNames.host(RouterFixture.ZONE);
        String pod = """
                {apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: console, labels: {app.kubernetes.io/name: statemesh-console}},
                 spec: {containers: [{name: console, image: zone, ports: [{name: status, containerPort: 1}, {name: http, containerPort: %d}]}]}}""";
        Supplier<RawClient.Answer> page = () -> fixture.connect(host)
                .send("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n")
                .read();
        create(pod.formatted(PROJECT, backend.port()));
        ready("console");
        deployChart();
        awaitStatus(200);
        assertThat(page.get().status()).isEqualTo(404);

        create(pod.formatted(
                SystemNames.NAMESPACE,
                fixture.backend(Backend.answering("console")).port()));
        ready(SystemNames.NAMESPACE, "console");

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(page.get().body()).isEqualTo("console"));
    }

    private void create(String yaml) {
        client.resource(client.getKubernetesSerialization().<HasMetadata>unmarshal("---\n" + yaml))
                .create();
    }

    /** With the host that the master would have granted. */
    private void deployChart() {
        create("""
                {apiVersion: v1, kind: Pod, metadata: {namespace: shops, name: chart, labels: {app: chart}},
                 spec: {nodeName: node-1, containers: [{name: web, image: web, ports: [{name: http, containerPort: %d}]}]}}""".formatted(backend.port()));
        ready("chart");
        create("""
                {apiVersion: v1, kind: Service, metadata: {namespace: shops, name: chart},
                 spec: {clusterIP: None, selector: {app: chart}, ports: [{port: 80, targetPort: http}]}}""");
        create("""
                {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: shops, name: chart},
                 spec: {rules: [{host: %s}], defaultBackend: {service: {name: chart, port: {number: 80}}}}}""".formatted(RouterFixture.SHOP));
        client.network()
                .v1()
                .ingresses()
                .inNamespace(PROJECT)
                .withName("chart")
                .editStatus(ingress -> ingress.edit()
                        .withNewStatus()
                        .withNewLoadBalancer()
                        .addNewIngress()
                        .withHostname(RouterFixture.SHOP)
                        .endIngress()
                        .endLoadBalancer()
                        .endStatus()
                        .build());
    }

    private void deploy() {
        Application application = new Application();
        application.getMetadata().setName(APPLICATION);
        application.getMetadata().setNamespace(PROJECT);
        application.setSpec(ApplicationSpec.of(ContainerSpec.of("web", "web:1"))
                .entrypoints(List.of(Entrypoint.toPort(backend.port())))
                .build());
        Application created = client.resource(application).create();
        ApplicationStatus none = ApplicationStatus.NONE;
        created.setStatus(new ApplicationStatus(
                none.phase(),
                "abcde",
                1L,
                null,
                null,
                1,
                1,
                1,
                null,
                List.of(Hostnames.generated(APPLICATION, "abcde", RouterFixture.ZONE)),
                List.of(),
                List.of(),
                List.of()));
        client.resource(created).updateStatus();
    }

    private void makePod(String name, boolean isReady) {
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(PROJECT)
                        .withName(name)
                        .addToLabels(Labels.APPLICATION, APPLICATION)
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("web")
                        .withImage("web:1")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        if (isReady) {
            ready(name);
        }
    }

    private void ready(String name) {
        ready(PROJECT, name);
    }

    private void ready(String namespace, String name) {
        Pod pod = client.pods().inNamespace(namespace).withName(name).get();
        client.resource(new PodBuilder(pod)
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withPodIP("127.0.0.1")
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private int status() {
        return fixture.connect().get("/").read().status();
    }

    private void awaitStatus(int expected) {
        await().atMost(Duration.ofSeconds(60)).until(() -> status() == expected);
    }
}
