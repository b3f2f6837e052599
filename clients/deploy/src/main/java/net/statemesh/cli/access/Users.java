// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.TokenAccounts;

/** The users of a zone, each a service account. Callers validate names and lifetimes. */
public record Users(ApiClient api) {
    private static final String LABEL = UserNames.LABEL;

    /** A user, with the projects whose primary owner has this name. */
    public record User(String name, List<String> projects, String created, String expires) {}

    /** Releases show the administrator as {@code admin}, and every namespace has the account {@code default}. */
    public static boolean isReserved(String name) {
        return name.equals("admin") || name.equals(SystemNames.DEFAULT_PROJECT);
    }

    /** Sorted by name. */
    public List<User> all() {
        List<JsonNode> accounts = accounts().withLabel(LABEL);
        List<JsonNode> projects = api.list(ApiPaths.projects());
        return accounts.stream()
                .map(account -> new User(
                        account.path("name").asText(),
                        owned(projects, account.path("name").asText()),
                        account.path("creationTimestamp").asText(),
                        TokenAccounts.expires(account)))
                .sorted(Comparator.comparing(User::name))
                .toList();
    }

    public Optional<User> find(String name) {
        return all().stream().filter(user -> user.name().equals(name)).findFirst();
    }

    /** The user gets the roles that the name already has, so callers check them first. */
    public TokenAccounts.Issued add(String name, Duration valid) {
        if (api.find("/api/v1/namespaces/" + UserNames.NAMESPACE).isEmpty()) {
            throw new StateMeshException(
                    ClientErrors.NOT_INSTALLED,
                    "The zone runs an earlier version of StateMesh, which has no users.",
                    List.of("the namespace " + UserNames.NAMESPACE + " does not exist"),
                    List.of("upgrade it with statemesh up or statemesh zone install"));
        }
        return accounts().create(name, Map.of(LABEL, "true", UserNames.INHERITS_LABEL, "true"), valid, uid -> {});
    }

    public TokenAccounts.Issued renew(String name, Duration valid) {
        return accounts().issue(name, valid);
    }

    /** Returns whether the user was also blocked, because they could otherwise sign in again with their wallet or at the OIDC provider. */
    public boolean revoke(String name) {
        boolean signsIn = UserNames.isWallet(name)
                || api.get(UserObjects.ACCOUNTS + "/" + name)
                        .at("/metadata/labels")
                        .has(ConsoleNames.SUBJECT_LABEL);
        if (signsIn) {
            UserObjects.changeSettings(
                    api, data -> data.merge(SignInSetting.BLOCKED.key(), name, (others, _) -> others + "," + name));
        }
        accounts().delete(name);
        return signsIn;
    }

    private static List<String> owned(List<JsonNode> projects, String user) {
        return projects.stream()
                .filter(project -> Members.isPrimaryOwner(user, project))
                .map(project -> project.at("/metadata/name").asText())
                .sorted()
                .toList();
    }

    private TokenAccounts accounts() {
        return new TokenAccounts(api, UserNames.NAMESPACE);
    }
}
