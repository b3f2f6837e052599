// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RulesJson;
import net.statemesh.zone.plan.ingress.HostClaims;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutePlanTest {
    private static final ZoneSettings ZONE = new ZoneSettings("z", "test", 443, 80, "");
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String WEB = "{name: web, port: 80, protocol: HTTP}";

    private static JsonNode yaml(String text) {
        return Serialization.unmarshal("---\n" + text, JsonNode.class);
    }

    private static JsonNode route(String kind, String parent, String spec) {
        return yaml(
                "{kind: %s, metadata: {namespace: team, name: shop, uid: u, generation: 3}, spec: {parentRefs: [%s], %s}}"
                        .formatted(kind, parent, spec));
    }

    private static RoutePlan plan(JsonNode route, String listeners) {
        return new RoutePlan(
                route,
                key -> Optional.of(yaml("{metadata: {namespace: %s, name: edge}, spec: {listeners: [%s]}}"
                                .formatted(key.substring(0, key.indexOf('/')), listeners)))
                        .filter(_ -> key.endsWith("/edge")),
                Map.of("tier", "gold"));
    }

    private static RoutePlan plan(String spec) {
        return plan(route("HTTPRoute", "{name: edge}", spec), WEB);
    }

    private static List<Branch> branches(RoutePlan plan) {
        return IngressRules.branchesOf(plan.wanted(null).orElseThrow());
    }

    private static JsonNode status(RoutePlan plan, @Nullable Ingress present) {
        return plan.status(present, new HostClaims(List.of(), List.of(), ZONE), _ -> null, NOW)
                .orElseThrow();
    }

    private static JsonNode condition(RoutePlan plan, int index) {
        return status(plan, null).at("/parents/0/conditions/" + index);
    }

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
            filters: [{type: RequestRedirect, requestRedirect: {hostname: out.test, port: 8443}}] | {redirect: {to: 'https://out.test:8443/old', status: 302}}
            filters: [{type: RequestRedirect, requestRedirect: {statusCode: 301, path: {type: ReplaceFullPath, replaceFullPath: /new/}}}] | {redirect: {to: '/new/', status: 301}}
            filters: [{type: CORS, cors: {allowOrigins: ['https://a.test'], allowMethods: ['*']}}] | {cors: {origins: ['https://a.test'], headers: ['Accept'], credentials: false}}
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
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            filters: [{type: ExternalAuth}] | spec.rules[1]: a filter is ExternalAuth
            matches: [{path: {type: RegularExpression, value: /a.*}}] | accepted are Exact and PathPrefix
            matches: [{headers: [{type: RegularExpression, name: a, value: b}]}] | accepted is Exact
            backendRefs: [{name: a, filters: [{type: CORS}]}] | accepted are those of the rule
            filters: [{type: RequestRedirect, requestRedirect: {scheme: http}}] | a redirect has no hostname
            filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Content-Length, value: '1'}]}}] | Content-Length
            """)
    void whatCannotBeDoneIsNamedAndChangesNothing(String rule, String words) {
        RoutePlan plan = plan("rules: [{}, {" + rule + "}]");
        Ingress before = plan("rules: [{}]").wanted(null).orElseThrow();

        assertThat(plan.wanted(null)).isEmpty();
        assertThat(plan.wanted(before)).contains(before);
        assertThat(condition(plan, 0).toString())
                .contains("False", "UnsupportedValue", words, "\"observedGeneration\":3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: a, namespace: other} | RefNotPermitted | 0
            {name: a, kind: Bucket}     | InvalidKind     | 0
            {name: a}                   | BackendNotFound | 1
            """)
    void pathOfABadBackendStaysAndLeadsNowhere(String backend, String reason, int backends) {
        RoutePlan plan = plan("rules: [{backendRefs: [" + backend + "]}]");

        assertThat(branches(plan).getFirst().backends()).hasSize(backends);
        assertThat(condition(plan, 1).path("reason").asText()).isEqualTo(reason);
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
