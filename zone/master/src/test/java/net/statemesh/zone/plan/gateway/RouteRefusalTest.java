// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever is wrong with a route, its paths stay and return an error. */
class RouteRefusalTest extends RoutePlanFixture {
    private static final String ADMIN = "hostnames: [a.z.test], rules: [{matches: [{path: {value: /admin}}]}]";

    private static String describe(Branch branch) {
        return branch.path() + " "
                + (branch.refused() == null ? "served" : branch.refused().extent())
                + branch.match().headers().keySet().stream()
                        .map(name -> " " + name)
                        .collect(Collectors.joining());
    }

    private static List<String> outcomes(RoutePlan plan) {
        return branches(plan).stream().map(RouteRefusalTest::describe).toList();
    }

    private static JsonNode annotated(JsonNode route, String rules) {
        ((ObjectNode) route).withObject("/metadata/annotations").put(Annotations.RULES, rules);
        return route;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            path: {value: /a} | filters: [{type: ExternalAuth}] | /a PATH | the filter ExternalAuth is not supported
            path: {value: /a}, headers: [{name: X, value: b}] | filters: [{type: ExtensionRef}] | /a PATH x | ExtensionRef
            path: {value: /a} | authorization: {} | /a PATH | has the field 'authorization'
            path: {value: /a} | backendRefs: [{name: a, filters: [{type: CORS}]}] | /a PATH | supported only on the rule
            path: {value: /a} | backendRefs: [{name: a, weight: -1}] | /a PATH | weight
            path: {value: /a} | timeouts: {request: soon} | /a PATH | must be a duration
            path: {value: /a} | filters: [{type: RequestRedirect, requestRedirect: {scheme: http}}] | /a PATH | a redirect has no hostname
            path: {value: /a} | filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Content-Length, value: '1'}]}}] | /a PATH | Content-Length
            path: {value: /a}, headers: [{type: RegularExpression, name: a, value: b}] | name: r | /a PATH | must be Exact
            path: {value: /a}, headers: [{name: a, value: ''}] | name: r | /a PATH | empty
            path: {value: /a}, sourceAddress: 192.0.2.1 | name: r | /a PATH | has the field 'sourceAddress'
            path: {type: RegularExpression, value: /a/b.*} | name: r | /a/ SUBTREE | must be Exact or PathPrefix
            path: {type: Glob, value: /a/b} | name: r | / SUBTREE | must be Exact or PathPrefix
            path: {value: a} | name: r | / SUBTREE | must start with /
            path: /a | name: r | / SUBTREE | must be an object
            """)
    void unsupportedRuleIsClosedAndTheOthersAreServed(String match, String rest, String outcome, String words) {
        RoutePlan plan = plan("rules: [{}, {matches: [{" + match + "}], " + rest + "}]");

        assertThat(outcomes(plan)).containsExactly("/ served", outcome);
        assertThat(condition(plan, 2).toString())
                .contains("PartiallyInvalid", "UnsupportedValue", "spec.rules[1]: ", words);
    }

    @Test
    void unsupportedGuardClosesARouteThatWasServed() {
        Ingress before = plan("rules: [{}]").wanted(null).orElseThrow();
        RoutePlan plan = plan("rules: [{filters: [{type: ExternalAuth}]}]");

        assertThat(IngressRules.branchesOf(plan.wanted(before).orElseThrow()))
                .map(RouteRefusalTest::describe)
                .containsExactly("/ PATH");
        assertThat(condition(plan, 0).toString()).contains("False", "UnsupportedValue", "\"observedGeneration\":3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {method: {service: a.Shop}, headers: [{type: RegularExpression, name: a, value: b}]} | /a.Shop PATH
            {method: {method: Buy}}                                                              | / SUBTREE
            {method: {type: RegularExpression, service: a.*}}                                    | / SUBTREE
            """)
    void unsupportedGrpcMatchIsClosed(String match, String outcome) {
        assertThat(outcomes(plan(route("GRPCRoute", "{name: edge}", "rules: [{matches: [" + match + "]}]"), WEB)))
                .containsExactly(outcome);
    }

    @Test
    void invalidAnnotationClosesEveryPath() {
        RoutePlan plan = plan(annotated(route("HTTPRoute", "{name: edge}", ADMIN), "{basicAut: []}"), WEB);

        assertThat(outcomes(plan)).containsExactly("/admin PATH");
        assertThat(condition(plan, 0).toString()).contains("False", "basicAut");
    }

    @Test
    void routeThatExceedsThePathLimitClosesItsHosts() {
        String matches = IntStream.range(0, IngressRules.MAX_PATHS / 2 + 1)
                .mapToObj(index -> "{path: {value: /" + index + "}}")
                .collect(Collectors.joining(", "));

        assertThat(outcomes(plan("hostnames: [a.z.test, b.z.test], rules: [{matches: [" + matches + "]}]")))
                .containsExactly("/ SUBTREE");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: edge, sectionName: typo} | true  | /admin PATH
            {name: edge, namespace: infra}  | true  | /admin PATH
            {name: typo}                    | true  | /admin PATH
            {name: edge, sectionName: typo} | false | /admin FALLBACK
            """)
    void routeThatNoListenerAcceptsKeepsItsPaths(String parent, boolean isGuarded, String outcome) {
        JsonNode route = route("HTTPRoute", parent, ADMIN);

        assertThat(outcomes(plan(isGuarded ? annotated(route, "{allowFrom: ['192.0.2.1']}") : route, WEB)))
                .containsExactly(outcome);
    }

    @Test
    void routeOfAnotherControllerIsLeftAlone() {
        assertThat(plan(route("HTTPRoute", "{name: theirs}", ADMIN), WEB).wanted(null))
                .isEmpty();
    }
}
