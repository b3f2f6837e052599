// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.route.RequestMatch;
import org.junit.jupiter.api.Test;

class IngressRoutesTest {
    private static final ZoneSettings ZONE = new ZoneSettings("z", "test", 443, 80, "");
    private static final String HOST = "shop.z.test";

    private final Map<String, Service> services = new HashMap<>();
    private final Map<String, Application> applications = new HashMap<>();
    private final List<Pod> pods = new ArrayList<>();
    private final RouteLedger ledger = new RouteLedger();

    private void service(String name, String spec) {
        services.put(name, Serialization.unmarshal("spec: " + spec, Service.class));
    }

    private Pod pod(String name, String address, int httpPort) {
        Pod pod = RoutedParts.reduced(Serialization.unmarshal("""
                metadata: {name: %s, labels: {app: web, statemesh.net/application: shop}}
                spec: {containers: [{name: a}, {name: b, ports: [{name: http, containerPort: %d}]}]}
                status: {podIP: %s, conditions: [{type: Ready, status: 'True'}]}
                """.formatted(name, httpPort, address), Pod.class));
        pods.add(pod);
        return pod;
    }

    private static String path(String type, String path, String service, String port) {
        return "{pathType: %s, path: '%s', backend: {service: {name: %s, port: {%s}}}}"
                .formatted(type, path, service, port);
    }

    private static Ingress ingress(String name, String more, String... paths) {
        return Serialization.unmarshal("""
                metadata: {name: %s, namespace: team, uid: u, creationTimestamp: '2020-01-01T00:00:00Z'}
                spec: {%s rules: [{host: %s, http: {paths: [%s]}}]}
                status: {loadBalancer: {ingress: [{hostname: %3$s}]}}
                """.formatted(name, more, HOST, String.join(",", paths)), Ingress.class);
    }

    private void serve(Ingress ingress) {
        ledger.put(new IngressRoutes(services::get, applications::get, pods)
                .of(ingress, IngressRoutes.granted(ingress, ZONE)));
    }

    private PathRoute route(String path) {
        return ledger.table().find(HOST).find(path.getBytes(StandardCharsets.US_ASCII), 0, path.length());
    }

    private List<String> addresses(String path) {
        return route(path).endpoints().stream().map(Endpoint::toString).toList();
    }

    /** A weight of 0 got requests in istio/istio#31745. */
    @Test
    void backendWithoutWeightGetsNothingAndIsNotEnded() {
        service("web", "{selector: {app: web}, ports: [{port: 80, targetPort: 8080}, {port: 81, targetPort: 9090}]}");
        pod("one", "10.0.0.1", 8080);
        Branch.Backend drained = new Branch.Backend("web", 80, 0);
        Ingress ingress = ingress("shop", "");
        ingress.getMetadata()
                .setAnnotations(Map.of(
                        Annotations.BRANCHES,
                        Branch.write(List.of(
                                new Branch(
                                        "/",
                                        false,
                                        RequestMatch.ANY,
                                        List.of(drained, new Branch.Backend("web", 81, 1)),
                                        null,
                                        false),
                                new Branch("/closed", false, RequestMatch.ANY, List.of(drained), null, false)))));
        serve(ingress);

        assertThat(route("/").endpoints()).map(Endpoint::port).containsExactly(9090);
        assertThat(addresses("/closed")).isEmpty();
        assertThat(ledger.application(IngressRoutes.key(ingress)).alive()).hasSize(2);
    }

    @Test
    void namedTargetPortIsThatOfEachPod() {
        service(
                "web",
                "{selector: {app: web}, ports: [{name: dns, port: 80, protocol: UDP}, {name: www, port: 80, targetPort: http}]}");
        pod("old", "10.0.0.1", 8080);
        pod("young", "10.0.0.2", 9090);

        serve(ingress(
                "a", "", path("Prefix", "/name", "web", "name: www"), path("Prefix", "/number", "web", "number: 80")));

        assertThat(addresses("/name"))
                .containsExactly("10.0.0.1:8080", "10.0.0.2:9090")
                .isEqualTo(addresses("/number"));
    }

    /** jcmoraisjr/haproxy-ingress#770 lost one of two paths that differ in their type, goharbor/harbor-helm#784 a prefix that ends in a slash. */
    @Test
    void exactComesBeforePrefixAndTheDefaultBackendLast() {
        service("web", "{selector: {app: web}, ports: [{port: 1}, {port: 2}, {port: 3}, {port: 4}]}");
        serve(ingress(
                "a",
                "defaultBackend: {service: {name: web, port: {number: 4}}},",
                path("Prefix", "/v2/", "web", "number: 3")));
        assertThat(Stream.of("/v2", "/v2/x", "/v20").map(path -> route(path).port()))
                .containsExactly(3, 3, 4);

        serve(ingress("b", "", path("Prefix", "/", "web", "number: 2"), path("Exact", "/", "web", "number: 1")));

        assertThat(Stream.of("/", "/v20").map(path -> route(path).port())).containsExactly(1, 2);
    }

    /** kubernetes/kubernetes#103675 (CVE-2021-25740), and Kong/kubernetes-ingress-controller#2316. */
    @Test
    void nothingButPodsWithAddressesOfTheirOwnAreLedTo() {
        service("written", "{ports: [{port: 80}]}");
        service(
                "external",
                "{type: ExternalName, externalName: vault.other.svc, selector: {app: web}, ports: [{port: 80}]}");
        service("web", "{selector: {app: web}, ports: [{port: 80}]}");
        pod("own", "10.0.0.1", 80);
        pod("on-node", "10.0.0.2", 80).getSpec().setHostNetwork(true);
        pod("unready", "10.0.0.3", 80).getStatus().setConditions(List.of());
        pod("unchosen", "10.0.0.4", 80).getMetadata().setLabels(Map.of("app", "other"));

        serve(ingress(
                "a",
                "",
                Stream.of("written", "external", "web", "missing")
                        .map(name -> path("Prefix", "/" + name, name, "number: 80"))
                        .toArray(String[]::new)));

        assertThat(Stream.of("/written", "/external", "/missing").flatMap(path -> addresses(path).stream()))
                .isEmpty();
        assertThat(addresses("/web")).containsExactly("10.0.0.1:80");
    }

    @Test
    void onlyGrantedHostsOfOurClassAreServed() {
        String root = path("Prefix", "/", "web", "number: 80");
        Ingress waiting = ingress("a", "", root);
        waiting.setStatus(null);

        assertThat(IngressRoutes.granted(waiting, ZONE)).isEmpty();
        assertThat(IngressRoutes.granted(ingress("a", "ingressClassName: nginx,", root), ZONE))
                .isEmpty();
        assertThat(IngressRoutes.granted(ingress("a", "ingressClassName: statemesh,", root), ZONE))
                .hasSize(1);
    }

    @Test
    void applicationOfAnotherProjectKeepsItsHostFromAnOlderIngress() {
        serve(ingress("a", "", path("Prefix", "/login", "web", "number: 80")));

        ledger.put(new ApplicationRoutes(
                "other",
                "bank",
                Long.MAX_VALUE,
                List.of(new ApplicationRoutes.PathClaim(HOST, "/", false, 80, Balancing.ROUND_ROBIN, List.of())),
                List.of()));

        assertThat(route("/login").application()).isEqualTo("bank");
    }

    @Test
    void replicaThatTwoLeadToEndsWithTheLastOfThem() {
        service("web", "{selector: {app: web}, ports: [{port: 80}]}");
        pod("one", "10.0.0.1", 80);
        serve(ingress("a", "", path("Prefix", "/a", "web", "number: 80")));
        serve(ingress("b", "", path("Prefix", "/b", "web", "number: 80")));

        assertThat(ledger.remove("team/ingress/a").ended()).isEmpty();
        assertThat(ledger.remove("team/ingress/b").ended()).containsExactly(new Endpoint("10.0.0.1", 80, "one"));
    }

    @Test
    void requestsForTheServiceOfAnApplicationWakeIt() {
        applications.put(
                "shop",
                Serialization.unmarshal(
                        "---\n{metadata: {namespace: team, name: shop}, spec: {autoscaling: {minReplicas: 0, maxReplicas: 1}}}",
                        Application.class));
        service("shop", "{selector: {statemesh.net/application: shop}, ports: [{port: 80}]}");
        serve(ingress("a", "", path("Prefix", "/", "shop", "number: 80")));

        route("/").demand().requestBegan();

        assertThat(route("/").wakes()).isTrue();
        assertThat(ledger.demands().report().requestsPerSecond()).containsOnlyKeys("team/shop");
    }

    private static Ingress annotated(Ingress ingress, String key, String value) {
        ingress.getMetadata().setAnnotations(Map.of(key, value));
        return ingress;
    }

    @Test
    void canaryReleaseGetsItsShareThroughAService() {
        applications.put(
                "shop", Serialization.unmarshal("status: {revision: new, canaryPercent: 5}", Application.class));
        service("web", "{selector: {app: web}, ports: [{port: 80}]}");
        pod("stable", "10.0.0.1", 80);
        pod("canary", "10.0.0.2", 80).getMetadata().getLabels().put(Labels.REVISION, "new");
        serve(ingress("a", "", path("Prefix", "/", "web", "number: 80")));

        assertThat(Stream.generate(() -> route("/").nextShare().endpoint(0).replica())
                        .limit(100))
                .filteredOn("canary"::equals)
                .hasSize(5);
    }

    @Test
    void stickyPathsShareACookieOnlyWithTheSameService() {
        serve(annotated(
                ingress(
                        "a",
                        "",
                        path("Prefix", "/", "pages", "number: 80"),
                        path("Prefix", "/help", "pages", "number: 80"),
                        path("Prefix", "/cart", "cart", "number: 80")),
                Annotations.RULES,
                "{sticky: true}"));

        assertThat(route("/").backendName())
                .isEqualTo(route("/help").backendName())
                .isNotEqualTo(route("/cart").backendName());
    }

    @Test
    void unguardedPatternKeepsItsPrefixButYieldsToAValidRoute() {
        serve(ingress(
                "a",
                "",
                path("ImplementationSpecific", "/api(/|$)(.*)", "web", "number: 80"),
                path("ImplementationSpecific", "/(.*)", "web", "number: 80")));
        serve(ingress("b", "", path("Prefix", "/", "web", "number: 80")));

        assertThat(Stream.of("/api/users", "/").map(path -> route(path).isRefused()))
                .containsExactly(true, false);
    }

    @Test
    void missingBackendOfABranchKeepsItsWeight() {
        service("web", "{selector: {app: web}, ports: [{port: 80}]}");
        pod("one", "10.0.0.1", 80);
        List<Branch.Backend> backends =
                List.of(new Branch.Backend("web", 80, 2), new Branch.Backend("gone", 80, 1), Branch.Backend.invalid(1));
        serve(annotated(
                ingress("a", ""),
                Annotations.BRANCHES,
                Branch.write(List.of(new Branch("/", false, RequestMatch.ANY, backends, null, false)))));

        assertThat(Stream.generate(() -> route("/").nextShare().endpointCount()).limit(4))
                .containsExactlyInAnyOrder(1, 1, 0, 0);
    }

    @Test
    void protocolOfABackendComesFromItsServiceOrAnAnnotation() {
        service("web", "{selector: {app: web}, ports: [{port: 80, appProtocol: kubernetes.io/h2c}, {port: 443}]}");
        pod("one", "10.0.0.1", 80);
        serve(ingress("a", "", path("Prefix", "/a", "web", "number: 80")));
        serve(annotated(
                ingress("b", "", path("Prefix", "/b", "web", "number: 443")),
                "nginx.ingress.kubernetes.io/backend-protocol",
                "HTTPS"));

        assertThat(Stream.of("/a", "/b").map(path -> route(path).endpoint(0).transport()))
                .containsExactly(new Endpoint.Transport(true, false, null), new Endpoint.Transport(false, true, null));
    }

    @Test
    void domainIsServedOnlyWhileItIsVerified() {
        Ingress ingress = ingress("a", "", path("Prefix", "/", "web", "number: 80"));
        ingress.getSpec().getRules().getFirst().setHost("shop.example");
        ingress.getStatus().getLoadBalancer().getIngress().getFirst().setHostname("shop.example");

        assertThat(IngressRoutes.granted(ingress, ZONE, "shop.example"::equals)).hasSize(1);
        assertThat(IngressRoutes.granted(ingress, ZONE, "other.example"::equals))
                .isEmpty();
    }
}
