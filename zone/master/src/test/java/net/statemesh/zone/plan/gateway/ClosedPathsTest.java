// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.RequestMatch;
import org.junit.jupiter.api.Test;

/** Routes whose Ingress the API server refuses, or would refuse. */
class ClosedPathsTest extends RoutePlanFixture {
    private static final String ADMIN = "rules: [{matches: [{path: {value: /admin}}]}]";
    private static final String REASON = "the API server refused the Ingress of HTTPRoute 'admin'";
    private static final ClosedPaths PATHS = new ClosedPaths("HTTPRoute", "admin");

    private final RoutePlan open = plan("rules: [{}]");
    private final Ingress carrier = open.wanted(null).orElseThrow();

    private Ingress guarded(String rules) {
        return planWithGateway(
                        route("HTTPRoute", "{name: edge}", rules),
                        "listeners: [" + SECURE
                                + "], tls: {frontend: {default: {validation: {caCertificateRefs: [{kind: ConfigMap, name: ca}]}}}}")
                .wanted(null)
                .orElseThrow();
    }

    @Test
    void guardedPathsAreCarriedUntilTheyAreRemoved() {
        Ingress closed = PATHS.addTo(carrier, guarded(ADMIN));

        assertThat(IngressRules.branchesOf(closed))
                .containsExactly(
                        branches(open).getFirst(), Branch.refusedAt("/admin", false, RequestMatch.ANY, REASON));
        assertThat(ClosedPaths.in(closed)).containsExactly(PATHS);
        assertThat(open.wanted(closed)).contains(closed);
        assertThat(PATHS.addTo(closed, guarded(ADMIN))).isSameAs(closed);
        assertThat(new ClosedPaths("GRPCRoute", "admin").removeFrom(closed)).isSameAs(closed);
        assertThat(PATHS.removeFrom(closed)).isEqualTo(carrier);
    }

    @Test
    void routeWithoutRestrictionsClosesNothing() {
        assertThat(PATHS.addTo(carrier, plan(ADMIN).wanted(null).orElseThrow())).isSameAs(carrier);
    }

    @Test
    void pathsThatDoNotFitCloseTheWholeHost() {
        String matches = IntStream.range(0, IngressRules.MAX_PATHS)
                .mapToObj(i -> "{path: {value: /p" + i + "}}")
                .collect(Collectors.joining(", "));

        assertThat(IngressRules.branchesOf(PATHS.addTo(carrier, guarded("rules: [{matches: [" + matches + "]}]"))))
                .containsExactly(branches(open).getFirst(), Branch.refusedBelow("/", REASON));
    }

    @Test
    void routeWithTooManyBytesIsClosedByASmallIngress() {
        List<Branch> branches = branches(plan("rules: [{matches: [{path: {value: /" + "語".repeat(50_000) + "}}]}]"));

        assertThat(branches).hasSize(1);
        assertThat(branches.getFirst().path()).isEqualTo("/");
        assertThat(branches.getFirst().refused()).isNotNull();
    }

    @Test
    void refusalIsReportedOncePerGeneration() {
        ObjectNode route = (ObjectNode) route("HTTPRoute", "{name: edge}", ADMIN);
        JsonNode status =
                plan(route, WEB).statusAfterRefusal("request 1", _ -> null, NOW).orElseThrow();
        route.set("status", status);

        assertThat(status.at("/parents/0/conditions/0/reason").asText()).isEqualTo("IngressRefused");
        assertThat(plan(route, WEB).statusAfterRefusal("request 2", _ -> null, NOW))
                .isEmpty();
    }
}
