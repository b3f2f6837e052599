// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads and writes the parts that many Kubernetes objects have. */
public final class ApiObjects {
    private static final String RBAC = "rbac.authorization.k8s.io";

    private ApiObjects() {}

    /** Returns a map of strings, such as annotations or the data of a ConfigMap. */
    public static Map<String, String> texts(JsonNode map) {
        return map.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, field -> field.getValue().asText()));
    }

    public static ObjectNode addOwner(ObjectNode object, String version, String kind, String name, String uid) {
        object.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", version)
                .put("kind", kind)
                .put("name", name)
                .put("uid", uid);
        return object;
    }

    /** Makes a RoleBinding or a ClusterRoleBinding grant a role to a service account. */
    public static void bind(ObjectNode binding, String roleKind, String role, String namespace, String account) {
        binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", roleKind).put("name", role);
        binding.putArray("subjects")
                .addObject()
                .put("kind", "ServiceAccount")
                .put("name", account)
                .put("namespace", namespace);
    }
}
