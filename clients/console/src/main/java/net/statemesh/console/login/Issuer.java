// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.Logins;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.console.zone.ZoneAccess;

/**
 * Issues logins to callers that are already authenticated. A derived login cannot outlast the limit that the first
 * sign-in has set, except the administrator's.
 */
record Issuer(ZoneAccess zone, InstantSource clock) {
    static final String BROWSER = "browser";
    static final String CLI = "cli";

    /** For a user who has just proven their identity with a wallet or at the OIDC provider. */
    Caller signIn(String user, String method) {
        SignInSettings settings = UserObjects.settings(zone.own());
        Instant now = now();
        Instant limit =
                Collections.max(List.of(now.plus(lifetime(settings, CLI)), now.plus(lifetime(settings, BROWSER))));
        return issue(Logins.ofUsers(zone.own()), user, BROWSER, method, limit);
    }

    Caller derive(Caller from, String kind, String method) {
        return withLogins(from, logins -> issue(logins, from.account(), kind, method, limit(logins, from)));
    }

    void revoke(Caller caller) {
        withLogins(caller, logins -> logins.revoke(caller.login()));
    }

    /** The console manages the logins of users. Those of the administrator need the administrator's own token. */
    <T> T withLogins(Caller caller, Function<Logins, T> work) {
        if (!caller.administrator()) {
            return work.apply(Logins.ofUsers(zone.own()));
        }
        try (ApiClient api = zone.as(caller.name(), caller.token())) {
            return work.apply(new Logins(api, caller.namespace()));
        }
    }

    private static Instant limit(Logins logins, Caller from) {
        if (from.administrator()) {
            return Instant.MAX;
        }
        return from.login().isEmpty()
                ? from.expires()
                : logins.find(from.login())
                        .map(login -> login.terms().renewableUntil())
                        .orElse(Instant.EPOCH);
    }

    private Caller issue(Logins logins, String account, String kind, String method, Instant limit) {
        Instant now = now();
        Instant expires = Collections.min(List.of(now.plus(lifetime(lifetimes(), kind)), limit));
        if (expires.isBefore(now.plus(Logins.SHORTEST))) {
            throw LoginErrors.error(
                    LoginErrors.NOT_SIGNED_IN,
                    "Your credentials expire in less than " + Logins.SHORTEST.toMinutes() + " minutes.",
                    "sign in again, or ask the zone administrator for new credentials");
        }
        Instant renewable = limit.equals(Instant.MAX) ? expires : limit;
        return Caller.claimedBy(logins.issue(account, new Logins.Terms(kind, method, expires, renewable), now))
                .orElseThrow();
    }

    /**
     * Invalid settings disable wallets and OIDC. Tokens and links then get the default lifetimes, so that the
     * administrator is not locked out.
     */
    private SignInSettings lifetimes() {
        Map<String, String> stored = UserObjects.storedSettings(zone.own());
        try {
            return new SignInSettings(stored);
        } catch (StateMeshException _) {
            return SignInSettings.DEFAULT;
        }
    }

    private static Duration lifetime(SignInSettings settings, String kind) {
        return kind.equals(CLI)
                ? Duration.ofDays(settings.number(SignInSetting.CLI_DAYS))
                : Duration.ofHours(settings.number(SignInSetting.BROWSER_HOURS));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
