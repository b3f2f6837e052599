// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Reason;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaled;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.Phase;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.traffic.TrafficReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Autoscaling and Ingresses over a real API server; the router is played. */
class MasterTrafficTest extends MasterFixture {
    private static final String SUFFIX = "." + Hostnames.suffix(TestZone.SETTINGS);

    private long reports;

    private static ApplicationSpec scaled(String image) {
        return web(image)
                .autoscaling(new Autoscaling(0, 4, 10, null, null, null, null))
                .build();
    }

    private void report(Map<String, Double> rates) {
        String patch = Serialization.asJson(
                Map.of("data", Map.of("router", new TrafficReport(++reports, rates, false).text())));
        await().until(() -> zone.admin()
                        .configMaps()
                        .inNamespace(SystemNames.NAMESPACE)
                        .withName(SystemNames.TRAFFIC_CONFIG_MAP)
                        .patch(PatchContext.of(PatchType.JSON_MERGE), patch)
                != null);
    }

    private void awaitReplicas(String image, int count) {
        await().untilAsserted(() -> assertThat(images()).hasSize(count).allMatch(image::equals));
    }

    private void awaitDecided(int replicas) {
        await().untilAsserted(() -> assertThat(zone.application(project, "shop")
                        .getStatus()
                        .autoscaled()
                        .replicas())
                .isEqualTo(replicas));
    }

    /** An apply set the count back in kubernetes/kubernetes#25238. */
    @Test
    @Tag("slow")
    void countFollowsRequestsAndOutlivesDeployMasterAndStop() {
        zone.deploy(project, "shop", scaled("web:1"));
        report(Map.of(project + "/shop", 28.0));
        awaitReplicas("web:1", 3);
        report(Map.of());
        assertThat(zone.releases(project)).hasSize(1);
        await().untilAsserted(() -> assertThat(messages(Reason.AUTOSCALED))
                .anyMatch(text -> text.contains("to 3: the load is 28.0 requests per second")));

        zone.killMaster();
        zone.change(project, "shop", _ -> scaled("web:2"));
        zone.startMaster();
        awaitReplicas("web:2", 3);

        zone.change(project, "shop", spec -> spec.toBuilder().stopped(true).build());
        report(Map.of(project + "/shop", 1.0));
        awaitServingReason("shop", Reason.STOPPED_BY_USER);
        awaitReplicas("web:2", 0);

        zone.change(
                project,
                "shop",
                spec -> spec.toBuilder()
                        .stopped(false)
                        .autoscaling(new Autoscaling(1, 2, 10, null, null, null, null))
                        .build());
        awaitDecided(2);
        awaitReplicas("web:2", 2);
        assertThat(zone.releases(project)).as("bounds are no release").hasSize(2);
    }

    @Test
    @Tag("slow")
    void requestWakesAndSoDoesADeploy() {
        zone.deploy(project, "shop", scaled("web:1"));
        putToSleep();
        report(Map.of(project + "/shop", 0.0));
        awaitPhase("shop", Phase.SERVING);

        report(Map.of());
        zone.killMaster(); // the next one has seen no report but the last
        zone.startMaster();
        putToSleep();
        zone.change(project, "shop", _ -> scaled("web:2"));

        awaitReplicas("web:2", 1);
        await().untilAsserted(() ->
                assertThat(messages(Reason.WOKEN)).contains("replicas from 0 to 1: its spec has changed"));
    }

    /** As the autoscaler would after five minutes. */
    private void putToSleep() {
        awaitDecided(1);
        await().until(() -> zone.admin()
                        .resources(Application.class)
                        .inNamespace(project)
                        .withName("shop")
                        .editStatus(application -> {
                            application.setStatus(application
                                    .getStatus()
                                    .withAutoscaled(new Autoscaled(
                                            0, application.getMetadata().getGeneration(), "played", null)));
                            return application;
                        })
                != null);
        awaitServingReason("shop", Reason.ASLEEP);
        awaitPhase("shop", Phase.STOPPED);
    }

    private void ingress(String namespace, String name, String className, String... hosts) {
        IngressBuilder ingress = new IngressBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withIngressClassName(className)
                .endSpec();
        for (String host : hosts) {
            ingress.editSpec()
                    .addToRules(Serialization.unmarshal("""
                    host: '%s'
                    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}
                    """.formatted(host), IngressRule.class))
                    .endSpec();
        }
        zone.admin().resource(ingress.build()).create();
    }

    private List<String> held(String namespace, String name) {
        return IngressNames.held(zone.admin()
                .network()
                .v1()
                .ingresses()
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    private List<String> messages(String reason) {
        return zone.admin().v1().events().inNamespace(project).list().getItems().stream()
                .filter(event -> reason.equals(event.getReason()))
                .map(Event::getMessage)
                .toList();
    }

    private void awaitMessage(String reason, String part) {
        await().untilAsserted(() -> assertThat(messages(reason)).anyMatch(text -> text.contains(part)));
    }

    @Test
    void ingressGetsItsHostsAndIsToldWhatIsNotServed() {
        ingress(project, "chart", IngressClasses.NAME, "", "chart-example.local", "told" + SUFFIX);

        await().untilAsserted(() -> assertThat(String.join(" ", held(project, "chart")))
                .matches("chart-[a-z0-9]{5}" + SUFFIX + " told" + SUFFIX));
        awaitMessage(Reason.INGRESS_SERVED, "https://told" + SUFFIX + ":8443");
        awaitMessage(Reason.INGRESS_NOT_SERVED, "host 'chart-example.local' is not served");
        awaitMessage(Reason.INGRESS_NOT_SERVED, "Service 'shop' is not in this namespace");
        zone.deploy(project, "shop", web("web:1").build());
        awaitMessage(Reason.INGRESS_NOT_SERVED, "Service 'shop' has no TCP port 80; it has 8080 (tcp-8080)");
        zone.change(
                project,
                "shop",
                spec -> spec.toBuilder()
                        .entrypoints(List.of(at("told" + SUFFIX)))
                        .build());
        awaitMessage(Reason.INGRESS_NOT_SERVED, "is not served: Application 'shop' has it");
    }

    @Test
    void eventNamesAPrefixThatIsARegularExpression() {
        zone.admin()
                .resource("""
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: reports, annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}}
                spec:
                  ingressClassName: %s
                  rules:
                  - http: {paths: [{path: "/reports(/|$)(.*)", pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}
                """.formatted(IngressClasses.NAME))
                .inNamespace(project)
                .create();

        awaitMessage(Reason.INGRESS_NOT_SERVED, "path '/reports(/|$)(.*)' is not served");
    }

    @Test
    @Tag("slow")
    void hostStaysWithTheProjectThatHoldsItWhoeverIsOlder() {
        String host = "held" + SUFFIX;
        zone.deploy(project, "older", web("web:1").build());
        ingress(SystemNames.DEFAULT_PROJECT, "holder", IngressClasses.NAME, host);
        await().until(() -> held(SystemNames.DEFAULT_PROJECT, "holder").contains(host));

        zone.change(
                project,
                "older",
                spec -> spec.toBuilder().entrypoints(List.of(at(host))).build());
        await().until(() ->
                condition(project, "older", ConditionTypes.ACCEPTED).reason().equals(Reason.HOST_TAKEN));
        ingress(project, "late", IngressClasses.NAME, host);
        awaitMessage(Reason.HOST_TAKEN, "host '" + host + "' is not served: project 'default' has it");

        zone.admin()
                .network()
                .v1()
                .ingresses()
                .inNamespace(SystemNames.DEFAULT_PROJECT)
                .withName("holder")
                .delete();
        await().until(() -> held(project, "late").contains(host)
                && zone.application(project, "older").getStatus().hosts().contains(host));
    }

    @Test
    void generatedNameIsNobodyElsesEvenWhileItIsNotUsed() {
        zone.deploy(
                SystemNames.DEFAULT_PROJECT,
                "inner",
                ApplicationSpec.of(container("web:1")).build());
        String id = await().until(
                        () -> zone.application(SystemNames.DEFAULT_PROJECT, "inner")
                                .getStatus()
                                .id(),
                        Objects::nonNull);

        ingress(project, "thief", IngressClasses.NAME, "inner-" + id + SUFFIX);

        awaitMessage(Reason.HOST_TAKEN, "project 'default' has it");
        assertThat(held(project, "thief")).isEmpty();
    }

    @Test
    void ingressesOfOthersAreLeftAloneAndOneThatLeavesGivesItsHostsBack() {
        ingress(project, "theirs", "nginx", "theirs" + SUFFIX);
        ingress(project, "plain", null, "plain" + SUFFIX);
        ingress(project, "ours", IngressClasses.NAME, "ours" + SUFFIX);
        await().until(() -> !held(project, "ours").isEmpty());
        assertThat(List.of(held(project, "theirs"), held(project, "plain"))).allMatch(List::isEmpty);

        zone.admin()
                .network()
                .v1()
                .ingressClasses()
                .withName(IngressClasses.NAME)
                .edit(own -> own.edit()
                        .editMetadata()
                        .addToAnnotations(IngressClasses.own(true).getMetadata().getAnnotations())
                        .endMetadata()
                        .build());
        await().until(() -> !held(project, "plain").isEmpty());
        awaitMessage(Reason.INGRESS_NOT_SERVED, "class 'nginx' is not served");
        zone.admin()
                .network()
                .v1()
                .ingresses()
                .inNamespace(project)
                .withName("ours")
                .edit(ingress -> ingress.edit()
                        .editSpec()
                        .withIngressClassName("nginx")
                        .endSpec()
                        .build());

        await().until(() -> held(project, "ours").isEmpty());
        assertThat(held(project, "theirs")).isEmpty();
    }
}
