// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import java.util.Map;
import java.util.Optional;

/** What a pod refers to: ConfigMaps, Secrets and Services of its namespace, and the tokens of its account. */
public interface References {
    /** Data of a ConfigMap, binary data included; empty when there is none of this name. */
    Optional<Map<String, byte[]>> configMap(String name);

    /** Data of a Secret; empty when there is none of this name. */
    Optional<Map<String, byte[]>> secret(String name);

    /** Empty when none can be had. */
    default Optional<String> token(ServiceAccountTokenProjection wanted) {
        return Optional.empty();
    }

    /** See {@link ServiceLinks}. */
    default Map<String, String> serviceLinks() {
        return Map.of();
    }
}
