// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RulesJson;
import net.statemesh.zone.plan.ingress.HostClaims;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutePlanTest extends RoutePlanFixture {
    @Test
    void eachMatchIsABranchWithTheBackendsOfItsRule() {
        RoutePlan plan = plan("""
                rules: [{
                  matches: [{path: {type: Exact, value: /a/}}, {path: {value: /b/}, method: PUT, headers: [{name: X-Env, value: b}], queryParams: [{name: v, value: '2'}]}],
                  backendRefs: [{name: old, port: 80, weight: 9}, {name: new, port: 81}, {name: drained, port: 82, weight: 0}]}]""");
        List<Branch.Backend> backends = List.of(
                new Branch.Backend("old", 80, 9),
                new Branch.Backend("new", 81, 1),
                new Branch.Backend("drained", 82, 0));

        assertThat(branches(plan))
                .containsExactly(
                        new Branch("/a/", true, RequestMatch.ANY, backends, null, false),
                        new Branch(
                                "/b",
                                false,
                                new RequestMatch("PUT", Map.of("x-env", "b"), Map.of("v", "2")),
                                backends,
                                null,
                                false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: A, value: b}], remove: [C]}}] | {requestHeaders: {set: {A: 'b'}, remove: ['C']}}
            filters: [{type: ResponseHeaderModifier, responseHeaderModifier: {add: [{name: A, value: b}]}}] | {responseHeaders: {add: {A: 'b'}}}
            filters: [{type: URLRewrite, urlRewrite: {hostname: in.test, path: {type: ReplacePrefixMatch, replacePrefixMatch: /new/}}}] | {requestHeaders: {set: {Host: 'in.test'}}, rewritePath: '/new'}
            filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: ''}}}] | {rewritePath: '/'}
            filters: [{type: RequestRedirect, requestRedirect: {hostname: out.test, port: 9443}}] | {redirect: {to: 'https://out.test:9443/old', status: 302}}
            filters: [{type: RequestRedirect, requestRedirect: {statusCode: 301, path: {type: ReplaceFullPath, replaceFullPath: /new/}}}] | {redirect: {to: '/new/', status: 301}}
            filters: [{type: CORS, cors: {allowOrigins: ['https://a.test'], allowMethods: ['*']}}] | {cors: {origins: ['https://a.test'], headers: ['Accept'], credentials: false, maxAgeSeconds: 5}}
            filters: [{type: CORS, cors: {allowOrigins: ['*'], allowMethods: ['*'], allowHeaders: ['*'], maxAge: 60}}] | {cors: {origins: ['*'], credentials: false, maxAgeSeconds: 60}}
            filters: [{type: RequestRedirect, requestRedirect: {hostname: out.test}}] | {redirect: {to: 'https://out.test:8443/old', status: 302}}
            filters: [{type: RequestRedirect, requestRedirect: {scheme: https, hostname: out.test}}] | {redirect: {to: 'https://out.test/old', status: 302}}
            timeouts: {request: 1m30s}, sessionPersistence: {} | {timeoutSeconds: 90, sticky: true}
            timeouts: {request: 10s, backendRequest: 500ms} | {timeoutSeconds: 1}
            timeouts: {request: 0s} | {timeoutSeconds: 604800}
            """)
    void filtersBecomeRules(String written, String rules) {
        assertThat(branches(plan("rules: [{matches: [{path: {value: /old}}], " + written + "}]"))
                        .getFirst()
                        .rules())
                .isEqualTo(RulesJson.read(rules));
    }

    @Test
    void rulesOfTheAnnotationHoldBesideFilters() {
        ObjectNode route = (ObjectNode) route("HTTPRoute", "{name: edge}", "rules: [{timeouts: {request: 5s}}]");
        route.withObject("/metadata/annotations")
                .put(Annotations.RULES, "{allowFrom: ['192.0.2.1'], timeoutSeconds: 9}");

        Ingress made = plan(route, WEB).wanted(null).orElseThrow();
        assertThat(IngressRules.branchesOf(made)
                        .getFirst()
                        .rulesOver(IngressRules.rulesOf(made).orElseThrow()))
                .isEqualTo(RulesJson.read("{allowFrom: ['192.0.2.1'], timeoutSeconds: 5}"));
    }

    @Test
    void methodsOfGrpcArePaths() {
        JsonNode route = route(
                "GRPCRoute",
                "{name: edge}",
                "rules: [{matches: [{method: {service: a.Shop, method: Buy}}, {method: {service: a.Stock}}]}, {}]");

        assertThat(branches(plan(route, WEB)))
                .map(branch -> branch.path() + " " + branch.exact())
                .containsExactly("/a.Shop/Buy true", "/a.Stock false", "/ false");
    }

    /** Nearly every guide has this route beside the real one; served over HTTPS, it would lead to itself. */
    @Test
    void redirectToHttpsIsTheRoutersOwnWork() {
        RoutePlan plan = plan(
                "rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]}]");

        assertThat(plan.wanted(null)).isEmpty();
        assertThat(condition(plan, 0).path("status").asText()).isEqualTo("True");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: a, namespace: other, weight: 3} | RefNotPermitted | ''
            {name: a, kind: Bucket, weight: 3}     | InvalidKind     | ''
            {name: a, weight: 3}                   | BackendNotFound | a
            """)
    void badBackendKeepsItsShareOfTheRequests(String backend, String reason, String service) {
        RoutePlan plan = plan("rules: [{backendRefs: [" + backend + "]}]");

        assertThat(branches(plan).getFirst().backends()).containsExactly(new Branch.Backend(service, 0, 3));
        assertThat(condition(plan, 1).path("reason").asText()).isEqualTo(reason);
    }

    @Test
    void timeoutKeepsItsMilliseconds() {
        assertThat(branches(plan("rules: [{timeouts: {request: 500ms}}]"))
                        .getFirst()
                        .timeoutMillis())
                .isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {name: edge}                   | hostname: '*.z.test' | a.z.test, b.test | a.z.test
            {name: edge}                   | hostname: a.z.test   | '*.z.test'       | a.z.test
            {name: edge}                   | hostname: a.z.test   | ""               | a.z.test
            {name: edge}                   | hostname: '*.z.test' | ""               | generated
            {name: edge}                   | hostname: a.z.test   | b.z.test         | NoMatchingListenerHostname
            {name: edge, sectionName: tls} | hostname: a.z.test   | ""               | NoMatchingParent
            {name: edge, port: 443}        | hostname: a.z.test   | ""               | NoMatchingParent
            {name: edge}                   | allowedRoutes: {kinds: [{kind: GRPCRoute}]} | "" | NotAllowedByListeners
            {name: edge, namespace: infra} | hostname: a.z.test   | ""               | NotAllowedByListeners
            {name: edge, namespace: infra} | allowedRoutes: {namespaces: {from: All}} | "" | generated
            {name: edge, namespace: infra} | allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {tier: gold}}}} | "" | generated
            {name: edge, namespace: infra} | allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {tier: tin}}}} | "" | NotAllowedByListeners
            """)
    void listenersDecideWhoIsServedUnderWhichHost(String parent, String listener, String hostnames, String outcome) {
        RoutePlan plan = plan(
                route("HTTPRoute", parent, "hostnames: [" + hostnames + "]"),
                "{name: web, port: 80, protocol: HTTP, " + listener + "}");

        assertThat(plan.wanted(null)
                        .filter(_ -> branches(plan).getFirst().refused() == null)
                        .map(ingress -> ingress.getSpec().getRules().stream()
                                .map(rule -> Objects.requireNonNullElse(rule.getHost(), "generated"))
                                .collect(Collectors.joining(" ")))
                        .orElseGet(() -> condition(plan, 0).path("reason").asText()))
                .isEqualTo(outcome);
    }

    @Test
    void whatOthersOwnIsLeftAlone() {
        Ingress foreign = new IngressBuilder()
                .withNewMetadata()
                .withName("shop-httproute")
                .endMetadata()
                .build();
        ObjectNode route = (ObjectNode) route("HTTPRoute", "{name: edge}, {name: theirs}", "rules: [{}]");
        route.set("status", yaml("{parents: [{controllerName: other.test/gateway, parentRef: {name: theirs}}]}"));
        RoutePlan plan = plan(route, WEB);

        assertThat(plan.wanted(foreign)).contains(foreign);
        JsonNode status = status(plan, foreign);
        assertThat(status.findValuesAsText("controllerName"))
                .containsExactly("other.test/gateway", GatewayApi.CONTROLLER);
        assertThat(status.toString()).contains("is in the way");
        assertThat(plan(route("HTTPRoute", "{name: theirs}", "rules: [{}]"), WEB)
                        .status(null, new HostClaims(List.of(), List.of(), ZONE), _ -> null, NOW))
                .isEmpty();
    }

    @Test
    void statusThatIsRightIsNotWrittenAgain() {
        ObjectNode route = (ObjectNode) route("HTTPRoute", "{name: edge, sectionName: none}", "rules: [{}]");
        route.set("status", status(plan(route, WEB), null));

        assertThat(plan(route, WEB)
                        .status(null, new HostClaims(List.of(), List.of(), ZONE), _ -> null, NOW.plusSeconds(60)))
                .contains(route.get("status"));
    }
}
