// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.client.TokenAccounts;

/**
 * The deploy tokens of a project. Each is a service account that owns its Roles and RoleBindings, so deleting it
 * removes them too. Callers validate names and lifetimes.
 */
public record Tokens(ApiClient api, String project) {
    private static final String LABEL = ApiGroup.GROUP + "/deploys";
    private static final String PREFIX = UserNames.DEPLOY_TOKEN_PREFIX;
    private static final String RBAC = "rbac.authorization.k8s.io";

    /** A token without its secret. */
    public record Known(String name, String application, String created, String expires) {}

    public List<Known> all() {
        return accounts().withLabel(LABEL).stream()
                .filter(account -> account.path("name").asText().startsWith(PREFIX))
                .map(account -> new Known(
                        account.path("name").asText().substring(PREFIX.length()),
                        account.path("labels").path(LABEL).asText(),
                        account.path("creationTimestamp").asText(),
                        TokenAccounts.expires(account)))
                .toList();
    }

    public TokenAccounts.Issued create(String name, String application, Duration valid) {
        // A refusal must come before the account exists, or the audit trail would show a token that was never issued.
        api.create(rbac() + "/roles?dryRun=All", deployRole(PREFIX + name, application));
        return accounts()
                .create(
                        PREFIX + name,
                        Map.of(LABEL, application),
                        valid,
                        uid -> allow(PREFIX + name, uid, application));
    }

    /** The names include the account's UID, because the objects of a revoked token of the same name may still exist. */
    private void allow(String account, String uid, String application) {
        String name = account + "-" + uid.substring(0, uid.indexOf('-'));
        grant(deployRole(name, application), account, uid);

        // The master fills in the rules: the names of future releases are not known yet.
        ObjectNode releases = TokenAccounts.object(RBAC + "/v1", "Role", name + "-releases");
        releases.withObject("/metadata/labels").put(UserNames.RELEASES_LABEL, application);
        grant(releases, account, uid);
    }

    private ObjectNode deployRole(String name, String application) {
        ObjectNode role = TokenAccounts.object(RBAC + "/v1", "Role", name);
        addRule(role, "applications", application, "get", "list", "watch", "create", "patch");
        if (new SelfReviews(api).may(ImageRepository.PUSH, ImageRepository.RESOURCE, project, application)) {
            addRule(role, ImageRepository.RESOURCE, application, ImageRepository.PULL, ImageRepository.PUSH);
        }
        return role;
    }

    private static void addRule(ObjectNode role, String resource, String name, String... verbs) {
        ObjectNode rule = role.withArray("/rules").addObject();
        rule.putArray("apiGroups").add(ApiGroup.GROUP);
        rule.putArray("resources").add(resource);
        rule.putArray("resourceNames").add(name);
        List.of(verbs).forEach(rule.putArray("verbs")::add);
    }

    private void grant(ObjectNode role, String account, String uid) {
        String name = role.at("/metadata/name").asText();
        ObjectNode binding = TokenAccounts.object(RBAC + "/v1", "RoleBinding", name);
        ApiObjects.bind(binding, "Role", name, project, account);
        api.create(rbac() + "/roles", owned(role, account, uid));
        api.create(rbac() + "/rolebindings", owned(binding, account, uid));
    }

    private String rbac() {
        return "/apis/" + RBAC + "/v1/namespaces/" + ApiPaths.encode(project);
    }

    public void revoke(String name) {
        accounts().delete(PREFIX + name);
    }

    private static ObjectNode owned(ObjectNode object, String account, String uid) {
        return ApiObjects.addOwner(object, "v1", "ServiceAccount", account, uid);
    }

    private TokenAccounts accounts() {
        return new TokenAccounts(api, project);
    }
}
