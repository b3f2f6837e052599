// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;

/** Asks the API server who the caller is and what the caller may do. */
public record SelfReviews(ApiClient api) {
    private static final String AUTHORIZATION = "authorization.k8s.io/v1";
    private static final String AUTHENTICATION = "authentication.k8s.io/v1";

    /** The caller's name, in the short form of {@link UserNames#display}. */
    public String name() {
        try {
            return UserNames.display(create(AUTHENTICATION, object(AUTHENTICATION, "SelfSubjectReview"))
                    .at("/status/userInfo/username")
                    .asText());
        } catch (StateMeshException e) {
            if (!List.of(ClientErrors.NOT_FOUND, ClientErrors.FORBIDDEN).contains(e.code())) {
                throw e;
            }
            // Kubernetes has this API since 1.28. Earlier versions take the name from the credentials, and so does
            // this.
            return UserNames.display(tokenSubject().orElseGet(api.who()::identity));
        }
    }

    /**
     * Whether the caller has a permission on a resource of StateMesh. An empty project means the whole zone, an empty
     * name any object.
     */
    public boolean may(String verb, String resource, String project, String name) {
        return may(verb, ApiGroup.GROUP, resource, project, name);
    }

    /** Whether the caller may change a project's members, as its owners and administrators may. */
    public boolean mayGrantRoles(String project) {
        return may("create", "rbac.authorization.k8s.io", "rolebindings", project, "");
    }

    private boolean may(String verb, String group, String resource, String project, String name) {
        ObjectNode review = object(AUTHORIZATION, "SelfSubjectAccessReview");
        review.withObject("/spec/resourceAttributes")
                .put("group", group)
                .put("resource", resource)
                .put("verb", verb)
                .put("namespace", project)
                .put("name", name);
        return create(AUTHORIZATION, review).at("/status/allowed").asBoolean();
    }

    /**
     * The objects of a StateMesh resource that the caller may get by name, for a caller who may not list them.
     *
     * @param collection the resource's path without a query
     * @param project whose role bindings count in addition to those of the whole zone
     */
    public List<JsonNode> readable(String collection, String project) {
        String resource = collection.substring(collection.lastIndexOf('/') + 1);
        ObjectNode review = object(AUTHORIZATION, "SelfSubjectRulesReview");
        review.putObject("spec").put("namespace", project);
        return create(AUTHORIZATION, review)
                .at("/status/resourceRules")
                .valueStream()
                .filter(rule -> has(rule, "apiGroups", ApiGroup.GROUP)
                        && has(rule, "resources", resource)
                        && has(rule, "verbs", "get"))
                .flatMap(rule -> rule.path("resourceNames").valueStream())
                .map(JsonNode::asText)
                .distinct()
                .flatMap(name -> api.find(collection + "/" + ApiPaths.encode(name)).stream())
                .toList();
    }

    /**
     * The releases of an application. A deploy token cannot list releases, because a list would include those of other
     * applications.
     */
    public List<JsonNode> releases(String project, String applicationId) {
        String selected = ApiPaths.releases(project, applicationId);
        if (api.who().token() == null || may("list", "releases", project, "")) {
            return api.list(selected);
        }
        List<JsonNode> named = readable(selected.substring(0, selected.indexOf('?')), project).stream()
                .filter(release -> release.at("/metadata/labels")
                        .path(Labels.APPLICATION_ID)
                        .asText()
                        .equals(applicationId))
                .toList();
        // If there is none, the API server's refusal says which permission is missing.
        return named.isEmpty() ? api.list(selected) : named;
    }

    private static boolean has(JsonNode rule, String field, String value) {
        return rule.path(field)
                .valueStream()
                .map(JsonNode::asText)
                .anyMatch(each -> each.equals(value) || each.equals("*"));
    }

    private Optional<String> tokenSubject() {
        String[] parts = Objects.toString(api.who().token(), "").split("\\.", -1);
        try {
            return parts.length == 3 && api.who().certificatePem() == null
                    ? Optional.ofNullable(Json.standard()
                            .readTree(Base64.getUrlDecoder().decode(parts[1]))
                            .path("sub")
                            .textValue())
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private JsonNode create(String version, ObjectNode review) {
        return api.create(
                "/apis/" + version + "/" + review.path("kind").asText().toLowerCase(Locale.ROOT) + "s", review);
    }

    private static ObjectNode object(String version, String kind) {
        return Json.object().put("apiVersion", version).put("kind", kind);
    }
}
