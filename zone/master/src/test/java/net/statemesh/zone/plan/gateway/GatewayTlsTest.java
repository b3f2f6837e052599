// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.BackendTls;
import net.statemesh.api.route.RouteRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Client certificates on a Gateway, and TLS to backends. */
class GatewayTlsTest extends RoutePlanFixture {
    private static final String REFS = "caCertificateRefs: [{group: '', kind: ConfigMap, name: ca}]";
    private static final String TO_SHOP = "rules: [{backendRefs: [{name: shop, port: 443}]}]";

    private static String spec(String tls, String listenerTls) {
        return "tls: {%s}, listeners: [{name: secure, port: 443, protocol: HTTPS, tls: {%s}}]"
                .formatted(tls, listenerTls)
                .replace("REFS", REFS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            frontend: {default: {validation: {REFS}}}                                  | ""                         | true
            frontend: {default: {}, perPort: [{port: 443, tls: {validation: {REFS}}}]} | ""                         | true
            ""                                                                         | frontendValidation: {REFS} | true
            frontend: {default: {validation: {REFS}}, perPort: [{port: 443, tls: {}}]} | ""                         | false
            frontend: {default: {}, perPort: [{port: 444, tls: {validation: {REFS}}}]} | ""                         | false
            frontend: {default: {validation: {REFS, mode: AllowInsecureFallback}}}     | ""                         | false
            """)
    void validationBecomesARuleOfTheWholeRoute(String tls, String listenerTls, boolean isRequired) {
        RoutePlan plan = planWithGateway(route("HTTPRoute", "{name: edge}", TO_SHOP), spec(tls, listenerTls));

        assertThat(branches(plan).getFirst().refused()).isNull();
        assertThat(IngressRules.rulesOf(plan.wanted(null).orElseThrow())
                        .map(RouteRules::clientAuthority)
                        .orElse(""))
                .isEqualTo(isRequired ? CA : "");
    }

    @Test
    void listenerWithoutValidationDoesNotWeakenAnother() {
        RoutePlan plan = planWithGateway(
                route("HTTPRoute", "{name: edge}", TO_SHOP),
                "tls: {frontend: {perPort: [{port: 443, tls: {validation: {%s}}}]}}, listeners: [%s, %s]"
                        .formatted(REFS, WEB, SECURE));

        assertThat(IngressRules.rulesOf(plan.wanted(null).orElseThrow()).map(RouteRules::clientAuthority))
                .contains(CA);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            frontend: {default: {validation: {caCertificateRefs: [{kind: ConfigMap, name: absent}]}}}           | "" | InvalidCACertificateRef
            frontend: {default: {validation: {}}}                                                               | "" | InvalidCACertificateRef
            frontend: {default: {validation: {caCertificateRefs: [{kind: Secret, name: ca}]}}}                  | "" | InvalidKind
            frontend: {default: {validation: {caCertificateRefs: [{kind: ConfigMap, name: ca, namespace: b}]}}} | "" | RefNotPermitted
            frontend: {default: {validation: {REFS, mode: Other}}}                                              | "" | UnsupportedValue
            frontend: {default: {validation: {REFS, subjectAltNames: [a]}}}                                     | "" | UnsupportedValue
            frontend: {validation: {REFS}}                                                                      | "" | UnsupportedValue
            "" | options: {gateway.istio.io/tls-terminate-mode: MUTUAL} | UnsupportedValue
            """)
    void validationThatCannotBeEnforcedClosesTheRoutes(String tls, String listenerTls, String reason) {
        RoutePlan plan = planWithGateway(route("HTTPRoute", "{name: edge}", TO_SHOP), spec(tls, listenerTls));
        JsonNode status = GatewayStatus.of(gateway("team", spec(tls, listenerTls)), List.of(plan), ZONE, this, NOW);

        assertThat(branches(plan)).singleElement().matches(branch -> branch.refused() != null);
        assertThat(status.path("conditions").findValuesAsText("status")).containsExactly("False", "False");
        assertThat(status.at("/listeners/0/conditions").findValuesAsText("reason"))
                .contains(reason);
    }

    private JsonNode addPolicy(String name, String validation) {
        policies.add(yaml(
                "{metadata: {namespace: team, name: %s}, spec: {targetRefs: [{kind: Service, name: shop}], validation: {%s}}}"
                        .formatted(name, validation.replace("REFS", REFS))));
        otherRoutes.add(route("HTTPRoute", "{name: edge}", TO_SHOP));
        return policies.getLast();
    }

    private List<String> reasons(JsonNode policy) {
        return BackendTlsPolicies.status(policy, "team/edge"::equals, this, NOW).findValuesAsText("reason");
    }

    @Test
    void firstPolicyForAServiceApplies() {
        JsonNode first = addPolicy("a", "hostname: shop.internal, REFS");
        JsonNode second = addPolicy("b", "hostname: other.internal, REFS");

        assertThat(branches(plan(TO_SHOP)).getFirst().backends())
                .containsExactly(new Branch.Backend("shop", 443, 1, new BackendTls("shop.internal", CA)));
        assertThat(reasons(first)).containsExactly("Accepted", "ResolvedRefs");
        assertThat(reasons(second)).containsExactly("Conflicted", "ResolvedRefs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hostname: shop.internal, caCertificateRefs: [{kind: ConfigMap, name: absent}] | NoValidCACertificate
            hostname: shop.internal, REFS, subjectAltNames: [{type: URI}]                 | Invalid
            REFS                                                                          | Invalid
            """)
    void invalidPolicyNeverFallsBackToPlainHttp(String validation, String reason) {
        JsonNode policy = addPolicy("a", validation);

        assertThat(branches(plan(TO_SHOP)).getFirst().backends()).containsExactly(Branch.Backend.invalid(1));
        assertThat(reasons(policy)).startsWith(reason);
    }
}
