// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import net.statemesh.api.Labels;
import net.statemesh.api.access.UserNames;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.Call;

/**
 * Rights that no request names, and that Kubernetes still wants to see in who writes certain objects: whoever gives a right must have it,
 * or may {@code bind} the role; whoever lets an object hold up the deletion of its owner must have a say in the owner's finalizers.
 */
final class DemandedRights {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String MADE_BY_MASTER = "?labelSelector=" + ApiClient.query(Labels.MANAGED_BY);

    private final String writer;
    private final Set<Call> calls = new HashSet<>();

    private DemandedRights(String writer) {
        this.writer = writer;
    }

    /** As calls of {@code writer}: for all objects that say that a component of StateMesh made them. */
    static Set<Call> of(ApiClient admin, String writer) {
        DemandedRights demanded = new DemandedRights(writer);
        String rbac = "/apis/" + RBAC + "/v1/";
        items(admin, rbac + "roles").forEach(demanded::role);
        items(admin, rbac + "clusterroles").forEach(demanded::role);
        admin.get(rbac + "roles?labelSelector=" + ApiClient.query(UserNames.RELEASES_LABEL))
                .succeeded()
                .body()
                .path("items")
                .forEach(demanded::role);
        items(admin, rbac + "rolebindings").forEach(demanded::binding);
        for (String path : List.of("/api/v1/pods", "/apis/statemesh.net/v1alpha1/releases")) {
            items(admin, path).forEach(demanded::part);
        }
        return demanded.calls;
    }

    private static JsonNode items(ApiClient admin, String path) {
        return admin.get(path + MADE_BY_MASTER).succeeded().body().path("items");
    }

    private void role(JsonNode role) {
        role.path("rules")
                .forEach(rule -> Holder.texts(rule, "apiGroups")
                        .forEach(group -> Holder.texts(rule, "resources")
                                .forEach(resource -> Holder.texts(rule, "verbs")
                                        .forEach(verb -> Holder.names(rule)
                                                .forEach(name -> add(verb, group, resource, namespace(role), name))))));
    }

    private void binding(JsonNode binding) {
        if (binding.at("/roleRef/kind").asText().equals("ClusterRole")) {
            add(
                    "bind",
                    RBAC,
                    "clusterroles",
                    namespace(binding),
                    binding.at("/roleRef/name").asText());
        }
    }

    private void part(JsonNode part) {
        for (JsonNode owner : part.at("/metadata/ownerReferences")) {
            if (owner.path("blockOwnerDeletion").asBoolean()) {
                String version = owner.path("apiVersion").asText();
                add(
                        "update",
                        version.substring(0, Math.max(0, version.indexOf('/'))),
                        owner.path("kind").asText().toLowerCase(Locale.ROOT) + "s/finalizers",
                        namespace(part),
                        owner.path("name").asText());
            }
        }
    }

    private static String namespace(JsonNode object) {
        return object.at("/metadata/namespace").asText();
    }

    private void add(String verb, String group, String resource, String namespace, String name) {
        calls.add(new Call(writer, verb, group, resource, namespace, name, true));
    }
}
