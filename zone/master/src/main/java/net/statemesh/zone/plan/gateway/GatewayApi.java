// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Names of the Gateway API. Its objects are read as JSON, so that one implementation handles HTTPRoute and GRPCRoute of
 * every release.
 */
public final class GatewayApi {
    public static final String GROUP = "gateway.networking.k8s.io";
    public static final String VERSION = "v1";
    /** The controller name of the zone's GatewayClasses. */
    public static final String CONTROLLER = "statemesh.net/gateway";

    public static final String CLASS = "GatewayClass";
    public static final String GATEWAY = "Gateway";
    public static final String HTTP_ROUTE = "HTTPRoute";
    public static final String GRPC_ROUTE = "GRPCRoute";
    public static final List<String> ROUTES = List.of(HTTP_ROUTE, GRPC_ROUTE);
    public static final String BACKEND_TLS_POLICY = "BackendTLSPolicy";

    static final int HTTPS_PORT = 443;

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

    /** Whether this controller wrote an item of {@code status.parents} or {@code status.ancestors}. */
    static boolean isOwnEntry(JsonNode entry) {
        return entry.path("controllerName").asText().equals(CONTROLLER);
    }

    /**
     * Ignores the order, so that two controllers that each put their own entries last do not keep rewriting a status.
     */
    static boolean haveSameItems(JsonNode list, JsonNode other) {
        return Set.copyOf(list.valueStream().toList())
                .equals(Set.copyOf(other.valueStream().toList()));
    }

    /** A field of a later release may restrict access, so it is refused rather than ignored. */
    static void requireOnly(JsonNode object, String subject, List<String> fields) {
        if (!object.isObject() && !object.isMissingNode()) {
            throw new Unsupported(Unsupported.VALUE, subject + " must be an object");
        }
        object.fieldNames().forEachRemaining(field -> {
            if (!fields.contains(field)) {
                throw new Unsupported(
                        Unsupported.VALUE,
                        subject + " has the field '" + field + "'; the supported fields are "
                                + String.join(", ", fields));
            }
        });
    }

    /**
     * The Gateway that an item of a route's {@code parentRefs} names, as {@code namespace/name}; empty for another kind
     * of parent.
     */
    public static Optional<String> gatewayOf(JsonNode route, JsonNode parent) {
        return parent.path("group").asText(GROUP).equals(GROUP)
                        && parent.path("kind").asText(GATEWAY).equals(GATEWAY)
                ? Optional.of(parent.path("namespace").asText(namespace(route)) + "/"
                        + parent.path("name").asText())
                : Optional.empty();
    }
}
