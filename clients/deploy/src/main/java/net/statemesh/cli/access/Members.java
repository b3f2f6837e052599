// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.project.ProjectUsers;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.TokenAccounts;

/**
 * The members of a project. All but the primary owner are RoleBindings, so the API server decides who may change them,
 * and audits each change.
 */
public record Members(ApiClient api, String project) {
    private static final String RBAC = "rbac.authorization.k8s.io";

    /**
     * One member. The primary owner is the one that the Project names, whom only an administrator can change.
     *
     * @param revoked whether the administrator has revoked the user, whose role then has no effect
     */
    public record Member(String user, ProjectRole role, boolean primary, boolean revoked) {
        public ObjectNode document() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("user", user)
                    .put("role", role.word())
                    .put("primary", primary)
                    .put("revoked", revoked);
        }
    }

    /** Returns the primary owner first, and then the others by name. */
    public List<Member> all() {
        JsonNode object = api.get(ApiPaths.project(project));
        String owner = UserNames.canonical(object.at("/spec/owner").asText());
        ProjectUsers users = ProjectUsers.parse(
                object.at("/metadata/annotations").path(ProjectUsers.ANNOTATION).asText());
        Stream<Member> others = bindings().stream()
                .flatMap(binding ->
                        ProjectRole.ofClusterRole(binding.at("/roleRef/name").asText())
                                .map(role -> new Member(userOf(binding), role, false, users.isRevoked(userOf(binding))))
                                .stream())
                .sorted(Comparator.comparing(Member::user));
        return Stream.concat(
                        Stream.of(new Member(owner, ProjectRole.OWNER, true, users.isRevoked(owner)))
                                .filter(_ -> !owner.isEmpty()),
                        others)
                .toList();
    }

    /** Returns the strongest role of a user who can read the Project, or viewer if no binding is visible. */
    public ProjectRole roleOf(String user, JsonNode projectObject) {
        return isPrimaryOwner(user, projectObject)
                ? ProjectRole.OWNER
                : strongestRole(api
                                .listIfAllowed(collection() + "?labelSelector="
                                        + ApiPaths.encode(ProjectRole.MEMBER_LABEL + "=" + user))
                                .stream())
                        .orElse(ProjectRole.VIEWER);
    }

    /**
     * Any owner can add any user to a project, so a user's own projects come first and are the ones selected by
     * default.
     */
    public static Comparator<JsonNode> ownFirst(String user) {
        return Comparator.comparing((JsonNode each) -> !isPrimaryOwner(user, each))
                .thenComparing(Members::nameOf);
    }

    /** Returns the RoleBinding that makes a member an owner. The primary owner has none. */
    public Optional<JsonNode> ownerBinding(String user) {
        return bindings().stream()
                .filter(binding -> userOf(binding).equals(user)
                        && binding.at("/roleRef/name").asText().equals(ProjectRole.OWNER.clusterRole()))
                .findFirst();
    }

    public static boolean isPrimaryOwner(String user, JsonNode projectObject) {
        return UserNames.canonical(projectObject.at("/spec/owner").asText()).equals(user);
    }

    /** Adds a member, or changes a member's role. It checks the form of the name, but not that the user exists. */
    public void set(String name, ProjectRole role) {
        String user = changeable(name);
        List<JsonNode> present = bindings();
        requireRoomFor(user, present);
        // A binding's role is immutable. The new binding comes first, so that owners can change their own role.
        String wanted = "statemesh-" + role.word() + "-" + user;
        UserObjects.create(api, collection(), binding(wanted, user, role));
        delete(present.stream()
                .filter(binding ->
                        userOf(binding).equals(user) && !nameOf(binding).equals(wanted))
                .toList());
    }

    /** Returns the user's role as a member, if they have one. Throws if {@link #set} would refuse them. */
    public Optional<ProjectRole> check(String name) {
        String user = changeable(name);
        List<JsonNode> present = bindings();
        requireRoomFor(user, present);
        return strongestRole(present.stream().filter(binding -> userOf(binding).equals(user)));
    }

    /** Returns the role that {@link #remove} would end, and throws if that would be refused. */
    public ProjectRole require(String name) {
        return strongestRole(bindingsOf(name).stream()).orElse(ProjectRole.VIEWER);
    }

    private void requireRoomFor(String user, List<JsonNode> present) {
        if (present.stream().filter(binding -> !userOf(binding).equals(user)).count() >= ProjectRole.MAX_MEMBERS) {
            throw LoginErrors.error(
                    LoginErrors.LIMIT,
                    "Project '" + project + "' already has " + ProjectRole.MAX_MEMBERS
                            + " members, which is the limit.",
                    "statemesh members remove USER");
        }
    }

    private static Optional<ProjectRole> strongestRole(Stream<JsonNode> bindings) {
        return bindings.flatMap(binding ->
                        ProjectRole.ofClusterRole(binding.at("/roleRef/name").asText()).stream())
                .min(Comparator.naturalOrder());
    }

    public void remove(String name) {
        delete(bindingsOf(name));
    }

    /**
     * Removes the caller. The bindings are read with the caller's permissions, and deleted with those of another
     * client.
     *
     * @return the names of the deleted bindings
     */
    public List<String> leave(String caller, ApiClient deleter) {
        List<JsonNode> own = bindingsOf(caller);
        new Members(deleter, project).delete(own);
        return own.stream().map(Members::nameOf).toList();
    }

    private List<JsonNode> bindingsOf(String name) {
        String user = changeable(name);
        List<JsonNode> own = bindings().stream()
                .filter(binding -> userOf(binding).equals(user))
                .toList();
        if (own.isEmpty()) {
            throw LoginErrors.error(
                    ClientErrors.NOT_FOUND,
                    "Project '" + project + "' has no member '" + user + "'.",
                    "statemesh members list");
        }
        return own;
    }

    private void delete(List<JsonNode> bindings) {
        bindings.forEach(binding -> UserObjects.delete(api, collection() + "/" + ApiPaths.encode(nameOf(binding))));
    }

    private String changeable(String name) {
        String user = UserNames.canonical(name);
        if (!Hostnames.isDnsLabel(user)
                || user.equals("admin")
                || (user.startsWith("0x") && !UserNames.isWallet(user))) {
            throw LoginErrors.error(
                    ClientErrors.INVALID,
                    "The user is '" + name
                            + "', but must be a user name (a-z, 0-9 and -, but not admin) or a wallet address (0x and 40 hexadecimal digits).",
                    "ask the person for the name that the console shows them");
        }
        if (all().stream().anyMatch(member -> member.primary && member.user.equals(user))) {
            throw LoginErrors.error(
                    ClientErrors.INVALID,
                    "'" + user + "' is the primary owner of project '" + project
                            + "', and cannot be changed as a member.",
                    "as the zone administrator: statemesh projects create " + project + " --owner USER");
        }
        return user;
    }

    private ObjectNode binding(String name, String user, ProjectRole role) {
        ObjectNode binding = TokenAccounts.object(RBAC + "/v1", "RoleBinding", name);
        binding.withObject("/metadata/labels").put(ProjectRole.MEMBER_LABEL, user);
        ApiObjects.bind(binding, "ClusterRole", role.clusterRole(), UserNames.NAMESPACE, user);
        return binding;
    }

    private List<JsonNode> bindings() {
        return api.list(collection() + "?labelSelector=" + ApiPaths.encode(ProjectRole.MEMBER_LABEL));
    }

    private String collection() {
        return "/apis/" + RBAC + "/v1/namespaces/" + ApiPaths.encode(project) + "/rolebindings";
    }

    private static String userOf(JsonNode binding) {
        return binding.at("/metadata/labels").path(ProjectRole.MEMBER_LABEL).asText();
    }

    private static String nameOf(JsonNode binding) {
        return binding.at("/metadata/name").asText();
    }
}
