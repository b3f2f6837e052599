// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** Names of the Gateway API. Its objects are read as JSON, so that HTTPRoute and GRPCRoute of every release take one way. */
public final class GatewayApi {
    public static final String GROUP = "gateway.networking.k8s.io";
    public static final String VERSION = "v1";
    /** A GatewayClass that names it is the zone's. */
    public static final String CONTROLLER = "statemesh.net/gateway";

    public static final String CLASS = "GatewayClass";
    public static final String GATEWAY = "Gateway";
    public static final String HTTP_ROUTE = "HTTPRoute";
    public static final String GRPC_ROUTE = "GRPCRoute";
    public static final List<String> ROUTES = List.of(HTTP_ROUTE, GRPC_ROUTE);

    private GatewayApi() {}

    static String namespace(JsonNode object) {
        return object.at("/metadata/namespace").asText();
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    static String kind(JsonNode object) {
        return object.path("kind").asText();
    }

    /** The Gateway that an item of a route's {@code parentRefs} names, as {@code namespace/name}; empty for another kind of parent. */
    public static Optional<String> gatewayOf(JsonNode route, JsonNode parent) {
        return parent.path("group").asText(GROUP).equals(GROUP)
                        && parent.path("kind").asText(GATEWAY).equals(GATEWAY)
                ? Optional.of(parent.path("namespace").asText(namespace(route)) + "/"
                        + parent.path("name").asText())
                : Optional.empty();
    }
}
