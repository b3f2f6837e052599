// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.tokens;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;

/** The deploy tokens of a project. Each is a service account that owns its role and the binding to it, so that deleting it ends all three. */
record Tokens(ApiClient api, String project) {
    private static final String LABEL = ApiGroup.GROUP + "/deploys";
    private static final String EXPIRES = ApiGroup.GROUP + "/expires";
    private static final String PREFIX = "deploy-token-";
    private static final String RBAC = "rbac.authorization.k8s.io";

    /** One of them, without its secret. */
    record Known(String name, String application, String created, String expires) {}

    record Issued(String bearer, String expires) {
        @Override
        public String toString() {
            return "Issued[until " + expires + "]";
        }
    }

    List<Known> all() {
        return api.list(accounts() + "?labelSelector=" + ApiPaths.encode(LABEL)).stream()
                .map(account -> account.path("metadata"))
                .filter(account -> account.path("name").asText().startsWith(PREFIX))
                .map(account -> new Known(
                        account.path("name").asText().substring(PREFIX.length()),
                        account.path("labels").path(LABEL).asText(),
                        account.path("creationTimestamp").asText(),
                        account.path("annotations").path(EXPIRES).asText()))
                .toList();
    }

    /** A cluster may give less time than is asked for. Nothing stays of one that cannot be made whole. */
    Issued create(String name, String application, Duration valid) {
        ObjectNode account = object("v1", "ServiceAccount", PREFIX + name).put("automountServiceAccountToken", false);
        account.withObject("/metadata/labels").put(LABEL, application);
        String uid = api.create(accounts(), account).at("/metadata/uid").asText();
        try {
            allow(PREFIX + name, uid, application);
            ObjectNode request = object("authentication.k8s.io/v1", "TokenRequest", PREFIX + name);
            request.putObject("spec").put("expirationSeconds", valid.toSeconds());
            JsonNode answer = api.create(account(name) + "/token", request).path("status");
            Issued issued = new Issued(
                    answer.path("token").asText(),
                    answer.path("expirationTimestamp").asText());
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/metadata/annotations").put(EXPIRES, issued.expires());
            api.mergePatch(account(name), patch);
            return issued;
        } catch (StateMeshException e) {
            revoke(name);
            throw e;
        }
    }

    /** Under a name of their own: those of a revoked token of the same name may not have gone yet. */
    private void allow(String account, String uid, String application) {
        String name = account + "-" + uid.substring(0, uid.indexOf('-'));
        ObjectNode role = owned(object(RBAC + "/v1", "Role", name), account, uid);
        ObjectNode rule = role.putArray("rules").addObject();
        rule.putArray("apiGroups").add(ApiGroup.GROUP);
        rule.putArray("resources").add("applications");
        rule.putArray("resourceNames").add(application);
        List.of("get", "list", "watch", "create", "patch").forEach(rule.putArray("verbs")::add);
        ObjectNode binding = owned(object(RBAC + "/v1", "RoleBinding", name), account, uid);
        binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", "Role").put("name", name);
        binding.putArray("subjects")
                .addObject()
                .put("kind", "ServiceAccount")
                .put("namespace", project)
                .put("name", account);
        String within = "/apis/" + RBAC + "/v1/namespaces/" + ApiPaths.encode(project);
        api.create(within + "/roles", role);
        api.create(within + "/rolebindings", binding);
    }

    void revoke(String name) {
        api.delete(account(name));
    }

    private static ObjectNode object(String version, String kind, String name) {
        ObjectNode object =
                JsonNodeFactory.instance.objectNode().put("apiVersion", version).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    private static ObjectNode owned(ObjectNode object, String account, String uid) {
        object.withObject("/metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "ServiceAccount")
                .put("name", account)
                .put("uid", uid);
        return object;
    }

    private String accounts() {
        return "/api/v1/namespaces/" + ApiPaths.encode(project) + "/serviceaccounts";
    }

    private String account(String name) {
        return accounts() + "/" + ApiPaths.encode(PREFIX + name);
    }
}
