// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ingress.Branch;

/**
 * Translates the rules of an HTTPRoute or a GRPCRoute into branches (annotated paths) of an Ingress. A rule that
 * routers cannot apply becomes refused branches. Dropping it would send its requests to a broader rule, and the
 * unsupported part may be the one that restricts access.
 *
 * @param problems one sentence for each refused rule
 */
record RouteBranches(List<Entry> entries, List<String> problems) {
    private static final List<String> RULE_FIELDS =
            List.of("name", "matches", "filters", "backendRefs", "timeouts", "retry", "sessionPersistence");
    /** The reason is repeated in every branch of the rule, and the annotation's size is limited. */
    private static final int MAX_REASON_CHARS = 200;

    /** One match of one rule. */
    record Entry(RouteMatch match, Branch branch, Optional<RouteRedirect> redirect) {}

    static RouteBranches of(JsonNode route, References references) {
        List<Entry> entries = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        boolean isGrpc = GatewayApi.kind(route).equals(GatewayApi.GRPC_ROUTE);
        int index = 0;
        for (JsonNode rule : orDefault(route.at("/spec/rules"))) {
            List<RouteMatch> matches = orDefault(rule.path("matches")).stream()
                    .map(match -> new RouteMatch(match, isGrpc))
                    .toList();
            try {
                entries.addAll(matches.stream()
                        .map(match -> entry(route, rule, match, references))
                        .toList());
            } catch (IllegalArgumentException e) {
                String problem = "spec.rules[" + index + "]: " + e.getMessage();
                problems.add(problem);
                matches.forEach(
                        match -> entries.add(new Entry(match, match.refused(brief(problem)), Optional.empty())));
            }
            index++;
        }
        return new RouteBranches(List.copyOf(entries), List.copyOf(problems));
    }

    static String brief(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
    }

    /** Throws IllegalArgumentException if routers would reject the branch. */
    static Branch validated(Branch branch) {
        return Branch.read(Branch.write(List.of(branch))).getFirst();
    }

    /** An absent or empty list stands for one item with default values. */
    private static List<JsonNode> orDefault(JsonNode list) {
        return list.isEmpty()
                ? List.of(MissingNode.getInstance())
                : list.valueStream().toList();
    }

    private static Entry entry(JsonNode route, JsonNode rule, RouteMatch match, References references) {
        GatewayApi.requireOnly(rule, "the rule", RULE_FIELDS);
        RouteMatch.Place place = match.place();
        RouteFilters filters = new RouteFilters(rule, place.path(), references.httpsPort());
        Branch branch = new Branch(
                        place.path(),
                        place.exact(),
                        match.conditions(),
                        new RouteBackends(route, references).ofRule(rule),
                        filters.rules(),
                        filters.isForWholePath())
                .withTimeoutMillis(filters.timeoutMillis());
        return new Entry(match, validated(branch), filters.redirect());
    }
}
