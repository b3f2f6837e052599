// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.route.RequestMatch;
import org.jspecify.annotations.Nullable;

/** The rules of an HTTPRoute or a GRPCRoute as branches of an Ingress. */
final class RouteBranches {
    private static final String EXACT = "Exact";
    private static final String PREFIX = "PathPrefix";
    private static final String SERVICE = "Service";

    private RouteBranches() {}

    /** IllegalArgumentException for anything that routers cannot do: what is left out may be what keeps visitors out. */
    static List<Branch> of(JsonNode route) {
        List<Branch> branches = new ArrayList<>();
        int index = 0;
        for (JsonNode rule : orOne(route.at("/spec/rules"))) {
            try {
                orOne(rule.path("matches"))
                        .forEach(match -> branch(route, rule, match).ifPresent(branches::add));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("spec.rules[" + index + "]: " + e.getMessage(), e);
            }
            index++;
        }
        return branches;
    }

    /** No item means one that says nothing. */
    private static Iterable<JsonNode> orOne(JsonNode list) {
        return list.isEmpty() ? List.of(MissingNode.getInstance()) : list;
    }

    private static Optional<Branch> branch(JsonNode route, JsonNode rule, JsonNode match) {
        boolean isGrpc = GatewayApi.kind(route).equals(GatewayApi.GRPC_ROUTE);
        Place place = isGrpc ? ofMethod(match.path("method")) : ofPath(match.path("path"));
        RouteFilters filters = new RouteFilters(rule, place.path());
        RequestMatch conditions = new RequestMatch(
                match.path("method").textValue(), exact(match.path("headers")), exact(match.path("queryParams")));
        return filters.onlyLeadsToHttps()
                ? Optional.empty()
                : Optional.of(new Branch(
                        place.path(),
                        place.exact(),
                        conditions,
                        backends(route, rule),
                        filters.rules(),
                        filters.isForWholePath()));
    }

    private record Place(String path, boolean exact) {}

    private static Place ofPath(JsonNode path) {
        String type = path.path("type").asText(PREFIX);
        String value = path.path("value").asText("/");
        if (!type.equals(EXACT) && !type.equals(PREFIX)) {
            throw new IllegalArgumentException(
                    "the path " + value + " is a " + type + ": accepted are Exact and PathPrefix");
        }
        return new Place(type.equals(EXACT) ? value : value.replaceFirst("(?<=.)/$", ""), type.equals(EXACT));
    }

    private static Place ofMethod(JsonNode method) {
        requireExact(method);
        if (method.has("method") && !method.has("service")) {
            throw new IllegalArgumentException(
                    "the method " + method.path("method").asText()
                            + " has no service: accepted is a service, with or without a method");
        }
        String service = "/" + method.path("service").asText();
        return method.has("method")
                ? new Place(service + "/" + method.path("method").asText(), true)
                : new Place(service, false);
    }

    private static Map<String, String> exact(JsonNode matches) {
        Map<String, String> values = new LinkedHashMap<>();
        for (JsonNode match : matches) {
            requireExact(match);
            values.putIfAbsent(match.path("name").asText(), match.path("value").asText());
        }
        return values;
    }

    private static void requireExact(JsonNode match) {
        String type = match.path("type").asText(EXACT);
        if (!type.equals(EXACT)) {
            throw new IllegalArgumentException("a match is a " + type + ": accepted is Exact");
        }
    }

    private static List<Branch.Backend> backends(JsonNode route, JsonNode rule) {
        List<Branch.Backend> backends = new ArrayList<>();
        for (JsonNode backend : rule.path("backendRefs")) {
            if (!backend.path("filters").isEmpty()) {
                throw new IllegalArgumentException("the backend "
                        + backend.path("name").asText() + " has filters: accepted are those of the rule");
            }
            if (forbidden(route, backend).isEmpty()) {
                backends.add(new Branch.Backend(
                        backend.path("name").asText(),
                        backend.path("port").asInt(),
                        backend.path("weight").asInt(1)));
            }
        }
        return backends;
    }

    /** Whether all its backends are there; {@code services} are those of its namespace, by name. */
    static Finding references(JsonNode route, Function<String, @Nullable Service> services) {
        return route.at("/spec/rules")
                .valueStream()
                .flatMap(rule -> rule.path("backendRefs").valueStream())
                .flatMap(backend -> forbidden(route, backend).or(() -> missing(backend, services)).stream())
                .findFirst()
                .orElse(Finding.holding(Finding.RESOLVED, "all backends are there"));
    }

    private static Optional<Finding> forbidden(JsonNode route, JsonNode backend) {
        String name = backend.path("name").asText();
        if (!backend.path("group").asText().isEmpty()
                || !backend.path("kind").asText(SERVICE).equals(SERVICE)) {
            return unresolved(
                    "InvalidKind", name + " is a " + backend.path("kind").asText() + ": accepted is a Service");
        }
        String own = GatewayApi.namespace(route);
        return backend.path("namespace").asText(own).equals(own)
                ? Optional.empty()
                : unresolved(
                        "RefNotPermitted",
                        "Service '" + name + "' is in another namespace: routers lead to nothing but pods of " + own
                                + ", also with a ReferenceGrant");
    }

    private static Optional<Finding> missing(JsonNode backend, Function<String, @Nullable Service> services) {
        String name = backend.path("name").asText();
        return services.apply(name) == null
                ? unresolved("BackendNotFound", "Service '" + name + "' is not in this namespace")
                : Optional.empty();
    }

    private static Optional<Finding> unresolved(String reason, String message) {
        return Optional.of(new Finding(Finding.RESOLVED, false, reason, message));
    }
}
