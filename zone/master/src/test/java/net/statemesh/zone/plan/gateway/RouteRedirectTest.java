// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Redirects that are written for the HTTP listener must neither loop over HTTPS nor hide the site. */
class RouteRedirectTest extends RoutePlanFixture {
    private RoutePlan redirecting(String listener, String hosts, String redirect, String moreRules) {
        return plan(
                route(
                        "HTTPRoute",
                        "{name: edge, sectionName: " + listener + "}",
                        "hostnames: [%s], rules: [{filters: [{type: RequestRedirect, requestRedirect: {%s}}]}%s]"
                                .formatted(hosts, redirect, moreRules)),
                WEB + ", " + SECURE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web    | a.z.test           | scheme: https, hostname: a.z.test              |          | none
            web    | a.z.test           | scheme: https, hostname: a.z.test, port: 9443  |          | none
            web    | a.z.test           | scheme: https, port: 9443                      |          | none
            secure | a.z.test           | hostname: a.z.test                             |          | none
            web    | a.z.test           | 'scheme: https, path: {type: ReplaceFullPath, replaceFullPath: /start}' | | none
            web    | a.z.test, b.z.test | scheme: https, hostname: a.z.test              |          | b.z.test
            web    | a.z.test, b.z.test | scheme: https, hostname: a.z.test              | b.z.test | none
            web    | a.z.test           | scheme: https, hostname: out.test              |          | a.z.test
            secure | a.z.test           | scheme: https, hostname: out.test              | a.z.test | a.z.test
            """)
    void redirectIsServedOverHttpsOnlyWhereItIsMeantTo(
            String listener, String hosts, String redirect, String siteHost, String servedHosts) {
        if (siteHost != null) {
            otherRoutes.add(route("HTTPRoute", "{name: edge, sectionName: secure}", "hostnames: [" + siteHost + "]"));
        }
        RoutePlan plan = redirecting(listener, hosts, redirect, "");

        assertThat(plan.wanted(null)
                        .map(ingress -> ingress.getSpec().getRules().stream()
                                .map(IngressRule::getHost)
                                .collect(Collectors.joining(" ")))
                        .orElse("none"))
                .isEqualTo(servedHosts);
        assertThat(condition(plan, 0).path("status").asText()).isEqualTo("True");
    }

    @Test
    void otherRulesOfTheRouteStay() {
        RoutePlan plan = redirecting(
                "web", "a.z.test", "scheme: https, hostname: a.z.test", ", {matches: [{path: {value: /health}}]}");

        assertThat(branches(plan)).map(branch -> branch.path()).containsExactly("/health");
    }
}
