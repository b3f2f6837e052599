// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;

/**
 * The objects besides Gateways that the plan of a route depends on. Each default is a cluster that has no such object.
 */
public interface References {
    References NONE = new References() {};

    /** The {@code ca.crt} entry of a ConfigMap. */
    default Optional<String> caBundle(String namespace, String configMap) {
        return Optional.empty();
    }

    default Optional<Service> service(String namespace, String name) {
        return Optional.empty();
    }

    default List<JsonNode> backendTlsPolicies(String namespace) {
        return List.of();
    }

    /** All HTTPRoutes and GRPCRoutes of a namespace. */
    default List<JsonNode> routes(String namespace) {
        return List.of();
    }

    /** The port on which routers serve every HTTPS listener. */
    default int httpsPort() {
        return GatewayApi.HTTPS_PORT;
    }
}
