// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services lead to the pods that they select; each test has labels of its own. */
class EndpointSlicesTest {
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
    private static final String MERGE = "application/merge-patch+json";

    private static TestZone zone;

    @BeforeAll
    static void start(@TempDir Path folder) {
        zone = TestZone.start(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void readyPodsAppearAndThoseThatEndAreMarked() {
        service("shop", "http");
        pod("shop-a", "shop", 8080, "10.64.1.2", true);
        pod("shop-b", "shop", 8080, "10.64.1.3", false);
        pod("other", "elsewhere", 8080, "10.64.1.4", true);
        awaitEndpoints("shop", "10.64.1.2 ready", "10.64.1.3 -");
        JsonNode slice = slices("shop").getFirst();
        assertThat(slice.at("/ports/0/port").asInt()).isEqualTo(8080);
        assertThat(slice.at("/ports/0/name").asText()).isEqualTo("web");
        assertThat(slice.at("/endpoints/0/targetRef/name").asText()).isEqualTo("shop-a");
        ready("shop-b", "10.64.1.3", true);
        awaitEndpoints("shop", "10.64.1.2 ready", "10.64.1.3 ready");
        zone.delete(PODS + "/shop-a");
        awaitEndpoints("shop", "10.64.1.2 terminating", "10.64.1.3 ready");
        zone.delete(PODS + "/shop-a", "{\"gracePeriodSeconds\":0}");
        awaitEndpoints("shop", "10.64.1.3 ready");
        zone.delete(SERVICES + "/shop");
        await().untilAsserted(() -> assertThat(slices("shop")).isEmpty());
    }

    @Test
    void podsWhoseNamedPortHasAnotherNumberGetASliceOfTheirOwn() {
        service("named", "http");
        pod("named-a", "named", 8080, "10.64.2.2", true);
        pod("named-b", "named", 9090, "10.64.2.3", true);
        awaitEndpoints("named", "10.64.2.2 ready", "10.64.2.3 ready");
        assertThat(slices("named"))
                .extracting(slice -> slice.at("/ports/0/port").asInt())
                .containsExactly(8080, 9090);
    }

    @Test
    void aPodThatLosesItsLabelLeavesAndAServiceThatSelectsOthersFollows() {
        service("moved", "http");
        pod("moved-a", "moved", 8080, "10.64.3.2", true);
        pod("moved-b", "moved-later", 8080, "10.64.3.3", true);
        awaitEndpoints("moved", "10.64.3.2 ready");
        zone.patch(SERVICES + "/moved", MERGE, "{\"spec\":{\"selector\":{\"app\":\"moved-later\"}}}");
        awaitEndpoints("moved", "10.64.3.3 ready");
        zone.patch(PODS + "/moved-b", MERGE, "{\"metadata\":{\"labels\":{\"app\":\"none\"}}}");
        awaitEndpoints("moved");
    }

    @Test
    void slicesThatSomebodyElseWroteStay() {
        zone.post(SLICES, """
                {"metadata":{"name":"manual-0","labels":{"kubernetes.io/service-name":"manual"}},"addressType":"IPv4",
                "endpoints":[{"addresses":["192.0.2.9"],"conditions":{"ready":true}}],"ports":[]}""");
        zone.post(SERVICES, "{\"metadata\":{\"name\":\"manual\"},\"spec\":{\"ports\":[{\"port\":80}]}}");
        service("after", "http");
        pod("after-a", "after", 8080, "10.64.4.2", true);
        awaitEndpoints("after", "10.64.4.2 ready");
        assertThat(endpoints("manual")).containsExactly("192.0.2.9 ready");
    }

    @Test
    void slicesThatSomebodyDeletesComeBack() {
        service("kept", "http");
        pod("kept-a", "kept", 8080, "10.64.6.2", true);
        awaitEndpoints("kept", "10.64.6.2 ready");
        zone.delete(
                SLICES + "/" + slices("kept").getFirst().at("/metadata/name").asText());
        awaitEndpoints("kept", "10.64.6.2 ready");
    }

    private static void service(String name, String targetPort) {
        assertThat(zone.post(SERVICES, """
                {"metadata":{"name":"%s"},"spec":{"selector":{"app":"%s"},"ports":[{"name":"web","port":80,"targetPort":"%s"}]}}""".formatted(name, name, targetPort)).code())
                .isEqualTo(201);
    }

    private static void pod(String name, String app, int port, String address, boolean ready) {
        assertThat(zone.post(PODS, """
                {"metadata":{"name":"%s","labels":{"app":"%s"}},"spec":{"nodeName":"node-1","containers":[{"name":"c","image":"x:1",
                "ports":[{"name":"http","containerPort":%d}]}]}}""".formatted(name, app, port)).code()).isEqualTo(201);
        ready(name, address, ready);
    }

    private static void ready(String pod, String address, boolean ready) {
        assertThat(zone.patch(PODS + "/" + pod + "/status", MERGE, """
                {"status":{"phase":"Running","podIP":"%s","conditions":[{"type":"Ready","status":"%s"}]}}""".formatted(address, ready ? "True" : "False"))
                        .code())
                .isEqualTo(200);
    }

    private static void awaitEndpoints(String service, String... expected) {
        await().untilAsserted(() -> assertThat(endpoints(service)).containsExactly(expected));
    }

    private static List<String> endpoints(String service) {
        return slices(service).stream()
                .flatMap(slice -> slice.path("endpoints").valueStream())
                .map(endpoint -> endpoint.at("/addresses/0").asText() + " " + state(endpoint.path("conditions")))
                .toList();
    }

    private static String state(JsonNode conditions) {
        return Stream.of("ready", "terminating")
                .filter(condition -> conditions.path(condition).asBoolean())
                .findFirst()
                .orElse("-");
    }

    private static List<JsonNode> slices(String service) {
        return zone.get(SLICES + "?labelSelector=kubernetes.io/service-name=" + service)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }
}
