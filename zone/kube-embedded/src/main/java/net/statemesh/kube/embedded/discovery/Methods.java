// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.kube.embedded.request.ResourcePath;
import net.statemesh.kube.embedded.resource.ResourceType;

/** Maps the verbs of a resource path to HTTP methods, as listed in the {@code Allow} header. */
public final class Methods {
    private static final Map<String, String> OF_COLLECTION =
            Map.of("list", "GET", "create", "POST", "deletecollection", "DELETE");
    private static final Map<String, String> OF_OBJECT =
            Map.of("get", "GET", "update", "PUT", "patch", "PATCH", "delete", "DELETE", "create", "POST");

    private Methods() {}

    public static List<String> of(ResourcePath path, ResourceType type) {
        if (!path.subresource().isEmpty()) {
            return methods(SubresourceFacts.of(type, path.subresource()).verbs(), OF_OBJECT);
        }
        if (!path.name().isEmpty()) {
            List<String> verbs =
                    type.verbs().stream().filter(verb -> !verb.equals("create")).toList();
            return methods(verbs, OF_OBJECT);
        }
        boolean everywhere =
                type.stored() && type.namespaced() && path.namespace().isEmpty();
        return methods(everywhere ? List.of("list") : type.verbs(), OF_COLLECTION);
    }

    private static List<String> methods(List<String> verbs, Map<String, String> byVerb) {
        List<String> methods = new ArrayList<>();
        for (String verb : verbs) {
            String method = byVerb.getOrDefault(verb, "");
            if (!method.isEmpty()) {
                methods.add(method);
            }
            if (method.equals("GET")) {
                methods.add("HEAD");
            }
        }
        return methods.stream().sorted().toList();
    }
}
