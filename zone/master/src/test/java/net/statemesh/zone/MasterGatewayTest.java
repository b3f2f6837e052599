// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.Phase;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.route.BackendTls;
import net.statemesh.zone.plan.gateway.GatewayApi;
import net.statemesh.zone.plan.gateway.RoutePlanFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Gateway API over a real API server, whose definitions come after the master has started. */
class MasterGatewayTest extends MasterFixture {
    private static final String ROUTE = GatewayApi.HTTP_ROUTE;
    private static final String SUFFIX = "." + Hostnames.suffix(TestZone.SETTINGS);
    private static final String TO_SHOP =
            "parentRefs: [{name: edge}], rules: [{backendRefs: [{name: shop, port: 8080}]}]";

    private GatewayFixture api;

    @BeforeEach
    void addGateway() {
        api = new GatewayFixture(zone.admin(), project);
        api.install();
        api.apply(
                GatewayApi.GATEWAY,
                "edge",
                "gatewayClassName: statemesh, listeners: [{name: web, port: 80, protocol: HTTP}]");
    }

    private List<Ingress> ingresses() {
        return zone.admin()
                .network()
                .v1()
                .ingresses()
                .inNamespace(project)
                .list()
                .getItems();
    }

    private void awaitAttached(int routes) {
        await().until(() -> api.status(GatewayApi.GATEWAY, "edge")
                        .at("/listeners/0/attachedRoutes")
                        .asInt(-1)
                == routes);
    }

    @Test
    @Tag("slow")
    void routeIsServedFromItsMakingToItsEnd() {
        api.apply(ROUTE, "shop", TO_SHOP);
        assertThat(api.awaitVerdict(ROUTE, "shop", "served at"))
                .contains("https://shop-httproute-", "Service 'shop' is not in this namespace");
        awaitAttached(1);

        zone.deploy(project, "shop", web("web:1").build());
        await().until(() -> api.status(ROUTE, "shop")
                .at("/parents/0/conditions/1/status")
                .asText()
                .equals("True"));
        api.apply(ROUTE, "shop", "hostnames: [" + project + SUFFIX + "], " + TO_SHOP);
        api.awaitVerdict(ROUTE, "shop", "served at https://" + project + SUFFIX);
        assertThat(IngressNames.held(ingresses().getFirst())).containsExactly(project + SUFFIX);

        api.delete(ROUTE, "shop");
        await().until(() -> ingresses().isEmpty());
        awaitAttached(0);
    }

    @Test
    void backendTlsPolicyReachesTheIngress() {
        api.apply(ROUTE, "shop", TO_SHOP);
        api.requireTls("shop");

        await().untilAsserted(() -> assertThat(
                        IngressRules.branchesOf(ingresses().getFirst())
                                .getFirst()
                                .backends())
                .containsExactly(new Branch.Backend("shop", 8080, 1, new BackendTls("backend.test", null))));
    }

    @Test
    @Tag("slow")
    void routeStaysClosedUntilTheGatewaysCaBundleExists() {
        api.apply(
                GatewayApi.GATEWAY,
                "partners",
                "gatewayClassName: statemesh, listeners: [{name: web, port: 443, protocol: HTTPS}], "
                        + "tls: {frontend: {default: {validation: {caCertificateRefs: [{kind: ConfigMap, name: ca}]}}}}");
        api.apply(ROUTE, "shop", TO_SHOP.replace("edge", "partners"));
        api.awaitVerdict(ROUTE, "shop", "ConfigMap 'ca' must exist");

        zone.admin()
                .configMaps()
                .inNamespace(project)
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("ca")
                        .endMetadata()
                        .addToData("ca.crt", RoutePlanFixture.CA)
                        .build())
                .create();

        api.awaitVerdict(ROUTE, "shop", "served at");
        assertThat(IngressRules.rulesOf(ingresses().getFirst()).orElseThrow().clientAuthority())
                .isEqualTo(RoutePlanFixture.CA);
    }

    private HasMetadata create(String yaml) {
        return zone.admin().resource("---\n" + yaml).inNamespace(project).create();
    }

    private void createOpenIngress(String name) {
        create("""
                {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: %s}, spec: {ingressClassName: statemesh,
                 rules: [{host: %s}], defaultBackend: {service: {name: shop, port: {number: 8080}}}}}
                """.formatted(name, project + SUFFIX));
    }

    private HasMetadata limitIngresses(int count) {
        return create(
                "{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {count/ingresses.networking.k8s.io: '"
                        + count + "'}}}");
    }

    /** The filter is unknown, so it may restrict access. */
    private void applyRestrictedRoute(String moreHosts) {
        api.apply(
                ROUTE,
                "admin",
                "hostnames: [" + project + SUFFIX + moreHosts + "], parentRefs: [{name: edge}], "
                        + "rules: [{matches: [{path: {value: /admin}}], filters: [{type: ExtensionRef}]}]");
    }

    /** Waits until exactly these Ingresses restrict {@code /admin} on the project's host. */
    private void awaitClosed(String... ingressNames) {
        await().untilAsserted(() -> assertThat(ingresses().stream()
                        .filter(each -> IngressNames.held(each).contains(project + SUFFIX))
                        .filter(each -> IngressRules.of(each, TestZone.SETTINGS).paths().stream()
                                .anyMatch(path -> path.path().equals("/admin")
                                        && path.precedence().restricts()))
                        .map(each -> each.getMetadata().getName()))
                .containsExactlyInAnyOrder(ingressNames));
    }

    @Test
    void routeTakesAnotherNameIfAnIngressHasItsName() {
        createOpenIngress("admin-httproute");
        applyRestrictedRoute("");
        awaitClosed("admin-httproute-2");

        api.delete(ROUTE, "admin");
        await().untilAsserted(() -> assertThat(ingresses())
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("admin-httproute"));
    }

    @Test
    void otherIngressesCloseTheRoutesPathsWhileTheQuotaIsExhausted() {
        createOpenIngress("site");
        api.apply(ROUTE, "shop", "hostnames: [" + project + SUFFIX + "], " + TO_SHOP);
        api.awaitVerdict(ROUTE, "shop", "served at");
        HasMetadata quota = limitIngresses(2);

        applyRestrictedRoute("");
        assertThat(api.awaitVerdict(ROUTE, "admin", "refused its Ingress")).contains("exceeded quota");
        awaitClosed("site", "shop-httproute");

        zone.admin().resource(quota).delete();
        awaitClosed("admin-httproute");
        api.awaitVerdict(ROUTE, "admin", "get status 500");
    }

    @Test
    @Tag("slow")
    void applicationOnTheHostClosesTheRoutesPathsUntilItsIngressExists() {
        HasMetadata quota = limitIngresses(0);
        applyRestrictedRoute("");
        api.awaitVerdict(ROUTE, "admin", "refused its Ingress");
        zone.deploy(project, "elsewhere", web("web:1").build());
        zone.deploy(
                project,
                "shop",
                web("web:1").entrypoints(List.of(at(project + SUFFIX))).build());

        await().untilAsserted(() -> assertThat(closedIn("shop")).containsExactly("/admin"));
        assertThat(closedIn("elsewhere")).isEmpty();

        zone.admin().resource(quota).delete();
        awaitClosed("admin-httproute");
        await().untilAsserted(() -> assertThat(closedIn("shop")).isEmpty());
    }

    private List<String> closedIn(String application) {
        return IngressRules.branchesOrRefusal(zone.application(project, application)).stream()
                .map(Branch::path)
                .toList();
    }

    @Test
    void closedPathsEndWithTheirRoute() {
        createOpenIngress("site");
        limitIngresses(1);
        applyRestrictedRoute("");
        awaitClosed("site");

        api.delete(ROUTE, "admin");
        awaitClosed();
        assertThat(ingresses().getFirst().getMetadata().getAnnotations()).isNullOrEmpty();
    }

    @Test
    void invalidHostDoesNotKeepTheRouteFromItsOtherHosts() {
        applyRestrictedRoute(", 192.0.2.1, Not_A_Name");
        awaitClosed("admin-httproute");
    }

    @Test
    void routeEndsWithItsGateway() {
        api.apply(ROUTE, "shop", TO_SHOP);
        api.awaitVerdict(ROUTE, "shop", "served at");

        api.delete(GatewayApi.GATEWAY, "edge");
        await().until(() -> ingresses().isEmpty()
                && api.status(ROUTE, "shop").path("parents").isEmpty());
    }

    @Test
    void hostOfAnotherProjectIsNotServed() {
        String other = project + "-other";
        zone.addProject(other, ProjectSpec.ownedBy("bob"));
        zone.deploy(
                other,
                "first",
                web("web:1").entrypoints(List.of(at("taken" + SUFFIX))).build());
        await().until(() -> zone.application(other, "first").getStatus().phase() == Phase.SERVING);

        api.apply(ROUTE, "shop", "hostnames: [taken" + SUFFIX + "], " + TO_SHOP);
        assertThat(api.awaitVerdict(ROUTE, "shop", "nothing is served")).contains("project '" + other + "' has it");
    }
}
