// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;

/**
 * The logins of the service accounts in one namespace. A login is an empty Secret and a token that is bound to it, so
 * deleting the Secret revokes the token on every API server. The token itself is not stored.
 */
public record Logins(ApiClient api, String namespace) {
    /** Marks a Secret that is useless after the time in its annotation of the same name. */
    public static final String EXPIRES = ApiGroup.GROUP + "/expires";

    /** Kubernetes issues no token for a shorter time. */
    public static final Duration SHORTEST = Duration.ofMinutes(10);

    /** A login beyond this number revokes the oldest one of the same user and kind. */
    public static final int MAX_PER_KIND = 20;

    private static final String USER = ApiGroup.GROUP + "/login-of";
    private static final String KIND = ApiGroup.GROUP + "/kind";
    private static final String METHOD = ApiGroup.GROUP + "/method";
    private static final String RENEWABLE_UNTIL = ApiGroup.GROUP + "/renewable-until";

    /**
     * What a login is for, and how long it lasts.
     *
     * @param kind {@code browser} or {@code cli}
     * @param method how the user has signed in
     * @param renewableUntil no login that derives from this one lasts longer
     */
    public record Terms(String kind, String method, Instant expires, Instant renewableUntil) {}

    public record Login(String id, String user, String created, Terms terms) {
        public ObjectNode document() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("id", id)
                    .put("user", user)
                    .put("kind", terms.kind)
                    .put("method", terms.method)
                    .put("created", created)
                    .put("expires", terms.expires.toString());
        }
    }

    public static Logins ofUsers(ApiClient api) {
        return new Logins(api, UserNames.NAMESPACE);
    }

    /**
     * Records a login and returns its token. The caller has authenticated the user and chosen the terms; neither is
     * checked here.
     */
    public String issue(String user, Terms terms, Instant now) {
        String account = "/api/v1/namespaces/" + namespace + "/serviceaccounts/" + ApiPaths.encode(user);
        String accountUid = api.get(account).at("/metadata/uid").asText();
        of(user).stream()
                .filter(login -> login.terms.kind.equals(terms.kind))
                .skip(MAX_PER_KIND - 1)
                .forEach(login -> revoke(login.id));
        JsonNode stored = api.create(ApiPaths.secrets(namespace), secret(user, accountUid, terms))
                .path("metadata");
        ObjectNode request = TokenAccounts.object("authentication.k8s.io/v1", "TokenRequest", user);
        request.putObject("spec")
                .put("expirationSeconds", Duration.between(now, terms.expires).toSeconds())
                .putObject("boundObjectRef")
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("name", stored.path("name").asText())
                .put("uid", stored.path("uid").asText());
        return api.create(account + "/token", request).at("/status/token").asText();
    }

    /** Returns a user's logins, newest first. Expired ones may be among them. */
    public List<Login> of(String user) {
        return select(USER + "=" + user);
    }

    public List<Login> all() {
        return select(USER);
    }

    public Optional<Login> find(String id) {
        return api.find(path(id))
                .filter(secret -> secret.at("/metadata/labels").has(USER))
                .map(Logins::login);
    }

    /** Returns false if the login was gone already. */
    public boolean revoke(String id) {
        return UserObjects.delete(api, path(id));
    }

    private List<Login> select(String selector) {
        return api.list(ApiPaths.secrets(namespace) + "?labelSelector=" + ApiPaths.encode(selector)).stream()
                .map(Logins::login)
                .sorted(Comparator.comparing(Login::created).reversed())
                .toList();
    }

    private String path(String id) {
        return ApiPaths.secrets(namespace) + "/" + ApiPaths.encode(id);
    }

    private static ObjectNode secret(String user, String accountUid, Terms terms) {
        ObjectNode secret = TokenAccounts.object(
                "v1", "Secret", "login-" + UUID.randomUUID().toString().substring(24));
        secret.withObject("/metadata/labels").put(USER, user).put(EXPIRES, "true");
        secret.withObject("/metadata/annotations")
                .put(KIND, terms.kind)
                .put(METHOD, terms.method)
                .put(EXPIRES, terms.expires.toString())
                .put(RENEWABLE_UNTIL, terms.renewableUntil.toString());
        return ApiObjects.addOwner(secret, "v1", "ServiceAccount", user, accountUid);
    }

    private static Login login(JsonNode secret) {
        JsonNode metadata = secret.path("metadata");
        JsonNode notes = metadata.path("annotations");
        return new Login(
                metadata.path("name").asText(),
                metadata.path("labels").path(USER).asText(),
                metadata.path("creationTimestamp").asText(),
                new Terms(
                        notes.path(KIND).asText(),
                        notes.path(METHOD).asText(),
                        Instant.parse(notes.path(EXPIRES).asText()),
                        Instant.parse(notes.path(RENEWABLE_UNTIL).asText())));
    }
}
