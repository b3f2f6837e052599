// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import net.statemesh.cli.access.Logins;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.zone.ZoneAccess;

/**
 * Records of things that work once. They are Secrets, so that all instances of the console agree and a restart forgets
 * nothing.
 */
record SingleUse(ZoneAccess zone, InstantSource clock) {
    static final Duration LIFETIME = Duration.ofMinutes(10);

    /** Returns false if the value was used before. */
    boolean useUp(String value) {
        // The record outlives the value even if the clocks of two machines differ.
        return UserObjects.create(
                zone.own(), UserObjects.SECRETS, secret("used-" + Secrets.digest(value), LIFETIME.multipliedBy(2)));
    }

    /**
     * Keeps a new login until a client claims it, or returns false if the key is taken. A user's record is deleted with
     * the login, which bounds their number.
     */
    boolean deposit(String key, Caller login) {
        ObjectNode secret = secret(name(key), LIFETIME);
        secret.putObject("data").put("token", login.token().getBytes(UTF_8));
        zone.own()
                .find(UserObjects.SECRETS + "/" + login.login())
                .ifPresent(owner -> ApiObjects.addOwner(
                        secret,
                        "v1",
                        "Secret",
                        login.login(),
                        owner.at("/metadata/uid").asText()));
        return UserObjects.create(zone.own(), UserObjects.SECRETS, secret);
    }

    Optional<Caller> peek(String key) {
        return zone.own()
                .find(UserObjects.SECRETS + "/" + name(key))
                .filter(secret -> !isExpired(secret))
                .flatMap(secret -> Caller.claimedBy(data(secret, "token")));
    }

    /** Returns true for only one of several concurrent callers. */
    boolean claim(String key) {
        return UserObjects.delete(zone.own(), UserObjects.SECRETS + "/" + name(key));
    }

    /** Deletes users' expired logins too. */
    void removeExpired() {
        ApiClient api = zone.own();
        api.list(UserObjects.SECRETS + "?labelSelector=" + ApiPaths.encode(Logins.EXPIRES)).stream()
                .filter(this::isExpired)
                .forEach(secret -> UserObjects.delete(
                        api,
                        UserObjects.SECRETS + "/" + secret.at("/metadata/name").asText()));
    }

    static String data(JsonNode secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.path("data").path(key).asText()), UTF_8);
    }

    private boolean isExpired(JsonNode secret) {
        return !Instant.parse(
                        secret.at("/metadata/annotations").path(Logins.EXPIRES).asText())
                .isAfter(clock.instant());
    }

    private ObjectNode secret(String name, Duration lifetime) {
        ObjectNode secret = TokenAccounts.object("v1", "Secret", name);
        secret.withObject("/metadata/labels").put(Logins.EXPIRES, "true");
        secret.withObject("/metadata/annotations")
                .put(Logins.EXPIRES, clock.instant().plus(lifetime).toString());
        return secret;
    }

    private static String name(String key) {
        return "claim-" + Secrets.digest(key);
    }
}
