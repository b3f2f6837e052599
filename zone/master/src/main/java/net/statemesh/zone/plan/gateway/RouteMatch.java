// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.route.RequestMatch;

/**
 * One item of a Gateway API rule's {@code matches}. {@link #place} and {@link #conditions} throw {@link Unsupported} if
 * routers cannot evaluate it.
 */
record RouteMatch(JsonNode match, boolean isGrpc) {
    private static final String EXACT = "Exact";
    private static final String PREFIX = "PathPrefix";

    record Place(String path, boolean exact) {}

    Place place() {
        Place place = isGrpc ? ofMethod(match.path("method")) : ofPath(match.path("path"));
        if (!place.path().startsWith("/")) {
            throw new Unsupported(Unsupported.VALUE, "the path is '" + place.path() + "', but must start with /");
        }
        return place;
    }

    RequestMatch conditions() {
        GatewayApi.requireOnly(
                match,
                "a match",
                isGrpc ? List.of("method", "headers") : List.of("path", "method", "headers", "queryParams"));
        return new RequestMatch(
                match.path("method").textValue(), exact(match.path("headers")), exact(match.path("queryParams")));
    }

    /**
     * A branch that fails at least every request that this match selects. What cannot be evaluated counts as matching.
     */
    Branch refused(String reason) {
        Place place;
        try {
            place = place();
        } catch (Unsupported _) {
            boolean isRegex = !isGrpc && match.at("/path/type").asText().equals("RegularExpression");
            return Branch.refusedBelow(isRegex ? match.at("/path/value").asText("/") : "/", reason);
        }
        try {
            return RouteBranches.validated(Branch.refusedAt(place.path(), place.exact(), conditions(), reason));
        } catch (IllegalArgumentException _) {
            return Branch.refusedAt(place.path(), place.exact(), RequestMatch.ANY, reason);
        }
    }

    private static Place ofPath(JsonNode path) {
        GatewayApi.requireOnly(path, "a path match", List.of("type", "value"));
        String type = path.path("type").asText(PREFIX);
        String value = path.path("value").asText("/");
        if (!type.equals(EXACT) && !type.equals(PREFIX)) {
            throw new Unsupported(
                    Unsupported.VALUE,
                    "the type of path " + value + " is " + type + ", but must be Exact or PathPrefix");
        }
        return new Place(type.equals(EXACT) ? value : value.replaceFirst("(?<=.)/$", ""), type.equals(EXACT));
    }

    private static Place ofMethod(JsonNode method) {
        GatewayApi.requireOnly(method, "a method match", List.of("type", "service", "method"));
        requireExact(method);
        if (method.has("method") && !method.has("service")) {
            throw new Unsupported(
                    Unsupported.VALUE,
                    "the match for method " + method.path("method").asText() + " must name a service");
        }
        String service = "/" + method.path("service").asText();
        return method.has("method")
                ? new Place(service + "/" + method.path("method").asText(), true)
                : new Place(service, false);
    }

    private static Map<String, String> exact(JsonNode matches) {
        Map<String, String> values = new LinkedHashMap<>();
        for (JsonNode each : matches) {
            GatewayApi.requireOnly(each, "a header or query match", List.of("type", "name", "value"));
            requireExact(each);
            values.putIfAbsent(each.path("name").asText(), each.path("value").asText());
        }
        return values;
    }

    private static void requireExact(JsonNode match) {
        String type = match.path("type").asText(EXACT);
        if (!type.equals(EXACT)) {
            throw new Unsupported(Unsupported.VALUE, "the type of a match is " + type + ", but must be Exact");
        }
    }
}
