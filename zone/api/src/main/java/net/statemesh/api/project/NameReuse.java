// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.UserNames;

/**
 * Keeps a new user from inheriting what was granted to an earlier user of the same name. Projects and bindings refer to
 * users by name, and outlast a revocation.
 *
 * @param list returns the items at an API path, with the administrator's permissions
 * @param patch sends a merge patch to an API path
 */
public record NameReuse(Function<String, List<JsonNode>> list, BiConsumer<String, ObjectNode> patch) {
    /** On a Project: the owner who did not exist yet when the administrator named them. */
    private static final String AWAITED_OWNER = ApiGroup.GROUP + "/awaited-owner";

    private static final String PROJECTS = "/apis/" + ApiGroup.API_VERSION + "/projects";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

    /** Lets the next new user of this name have the project. */
    public void await(String project, String owner) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.withObject("/metadata/annotations").put(AWAITED_OWNER, UserNames.canonical(owner));
        patch.accept(PROJECTS + "/" + project, change);
    }

    /** Returns a sentence about the access that a new user would inherit, if there is any. */
    public Optional<String> problem(String user) {
        Stream<String> owned = list.apply(PROJECTS).stream()
                .filter(project ->
                        UserNames.canonical(project.at("/spec/owner").asText()).equals(user))
                .filter(project -> !awaits(project, user))
                .map(project -> "project " + name(project));
        Stream<String> bound = Stream.of("rolebindings", "clusterrolebindings")
                .flatMap(kind -> list.apply(RBAC + kind).stream())
                .filter(binding -> !isDerived(binding)
                        && binding.path("subjects").valueStream().anyMatch(subject -> isUser(subject, user)))
                .map(binding -> binding.path("metadata").hasNonNull("namespace")
                        ? "RoleBinding " + binding.at("/metadata/namespace").asText() + "/" + name(binding)
                        : "ClusterRoleBinding " + name(binding));
        List<String> grants = Stream.concat(owned, bound).toList();
        return grants.isEmpty()
                ? Optional.empty()
                : Optional.of("A new user '" + user + "' would inherit the access that this name already has: "
                        + String.join(", ", grants) + ".");
    }

    /**
     * Call this before the user is added. The projects that awaited them await no later namesake.
     *
     * @param isSamePerson whether they may create their predecessor's deleted projects again
     */
    public void assign(String user, boolean isSamePerson) {
        ObjectNode arrived = JsonNodeFactory.instance.objectNode();
        arrived.withObject("/metadata/annotations").putNull(AWAITED_OWNER);
        list.apply(PROJECTS).stream()
                .filter(project -> awaits(project, user))
                .forEach(project -> patch.accept(PROJECTS + "/" + name(project), arrived));
        if (!isSamePerson) {
            list.apply("/api/v1/namespaces/" + SystemNames.NAMESPACE + "/configmaps?fieldSelector=metadata.name%3D"
                            + DeletedProjects.CONFIG_MAP)
                    .forEach(record -> disown(record, user));
        }
    }

    private void disown(JsonNode record, String user) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        record.path("data")
                .forEachEntry((project, entry) -> DeletedProjects.withoutOwner(entry.asText(), user)
                        .ifPresent(changed -> change.withObject("/data").put(project, changed)));
        if (!change.isEmpty()) {
            patch.accept(DeletedProjects.PATH, change);
        }
    }

    private static boolean awaits(JsonNode project, String user) {
        return project.at("/metadata/annotations").path(AWAITED_OWNER).asText().equals(user);
    }

    /** The master derives these bindings from a project's owner and members. */
    private static boolean isDerived(JsonNode binding) {
        return name(binding).equals(SystemNames.PROJECT_POLICIES)
                || name(binding).startsWith(SystemNames.PROJECT_POLICIES + ":");
    }

    private static boolean isUser(JsonNode subject, String user) {
        String name = subject.path("name").asText();
        return subject.path("kind").asText().equals("ServiceAccount")
                ? name.equals(user) && subject.path("namespace").asText().equals(UserNames.NAMESPACE)
                : UserNames.userOf(name).equals(Optional.of(user));
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
