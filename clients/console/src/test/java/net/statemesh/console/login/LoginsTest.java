// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.console.TestConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.access.LoginRequest;
import net.statemesh.cli.access.Logins;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestBrowser.Response;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import net.statemesh.console.zone.ZoneAccess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How logins begin with a token, a link or an approval, and how they end. */
class LoginsTest {
    private static final String WATCH =
            "/api/k8s/api/v1/namespaces/statemesh-system/configmaps?watch=1&fieldSelector=metadata.name%3Dzone";

    private final TestConsole console = TestConsole.reset();
    private final String user = console.name("ada");

    @Test
    void pastedCredentialsGiveAShorterLoginOfItsOwn() {
        String token = console.addUser(user);
        String word = "statemesh_user1_"
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(
                                Json.object().put("bearer", token).toString().getBytes(UTF_8));
        TestBrowser browser = console.browser();

        assertThat(browser.post("/api/login/token", Map.of("token", word.substring(0, 300)))
                        .expect(401)
                        .text())
                .doesNotContain(word.substring(20, 60));
        Response session = browser.post(
                "/api/login/token", Map.of("token", "\uFEFF" + word.substring(0, 70) + "\r\n" + word.substring(70)));

        assertThat(Instant.parse(session.expect(200).at("/expires")))
                .isBefore(Instant.now().plus(Duration.ofMinutes(12 * 60 + 1)));
        assertThat(browser.cookies()).doesNotContainValue(token);
    }

    @Test
    void forgedTokensAndThoseOfOtherServiceAccountsAreRefused() {
        String[] own = console.addUser(user).split("\\.", -1);
        String[] other = console.addUser(console.name("bob")).split("\\.", -1);
        String ofAPod = new TokenAccounts(console.administrator(), "default")
                .create(user, Map.of(), Duration.ofHours(1), _ -> {})
                .bearer();

        for (String token : List.of(own[0] + "." + other[1] + "." + own[2], own[0] + "." + own[1] + ".", ofAPod, "x")) {
            console.browser().post("/api/login/token", Map.of("token", token)).expect(401);
            console.browser()
                    .send("GET", "/api/k8s/api", "", Map.of("Authorization", "Bearer " + token))
                    .expect(401);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"expiry", "signing out", "revoking the login", "revoking the user"})
    void endOfALoginEndsItsStreamsOnEveryInstance(String end) {
        TestBrowser browser = console.signedIn(user);
        TestBrowser copy = console.browser(1);
        copy.cookies().putAll(browser.cookies());
        CompletableFuture<Boolean> stream = copy.follow(WATCH, _ -> {});

        switch (end) {
            case "expiry" -> console.advance(Duration.ofHours(12).plusSeconds(2));
            case "signing out" -> browser.delete("/api/session").expect(204);
            case "revoking the login" ->
                browser.delete("/api/logins/" + browser.get("/api/logins").at("/items/0/id"))
                        .expect(204);
            default -> new TokenAccounts(console.administrator(), UserNames.NAMESPACE).delete(user);
        }

        for (String path : List.of("/api/session", "/api/projects", "/api/k8s/api")) {
            assertThat(copy.get(path).expect(401).at("/code")).isEqualTo("SM-LOGIN-001");
        }
        copy.post("/api/login/links", "").expect(401);
        eventually(() -> assertThat(stream).isDone());
    }

    @Test
    void usersNeitherSeeNorRevokeTheLoginsOfOthers() {
        TestBrowser ada = console.signedIn(user);
        TestBrowser eve = console.signedIn(console.name("eve"));
        String login = ada.get("/api/session").at("/login");

        assertThat(eve.get("/api/logins").text()).doesNotContain(login);
        eve.delete("/api/logins/" + login).expect(404);
        eve.delete("/api/logins/" + SignInSettings.NAME).expect(404);
        eve.get("/api/k8s" + UserObjects.SECRETS).expect(403);
        ada.get("/api/session").expect(200);
    }

    @Test
    void linkWorksOnceForTenMinutesAndAsksBeforeItReplacesALogin() {
        TestBrowser ada = console.signedIn(user);
        TestBrowser bob = console.signedIn(console.name("bob"));
        String code = link(ada);

        bob.post("/api/login/link", Map.of("code", code)).expect(409);
        assertThat(bob.post("/api/login/link", Map.of("code", code, "replace", true))
                        .at("/user"))
                .isEqualTo(user);
        console.browser(1).post("/api/login/link", Map.of("code", code)).expect(401);

        String late = link(ada);
        console.advance(SingleUse.LIFETIME);
        console.browser().post("/api/login/link", Map.of("code", late)).expect(401);
    }

    @Test
    void cliGetsALoginOnlyWithTheTypedCodeAndItsVerifier() {
        TestBrowser ada = console.signedIn(user);
        TestBrowser cli = console.browser(1);
        Map<String, String> proof = Map.of("verifier", Secrets.random(32));
        LoginRequest request = LoginRequest.ofVerifier(proof.get("verifier"));
        Map<String, String> approval =
                Map.of("request", request.id(), "code", request.code().toLowerCase(Locale.ROOT));

        cli.post("/api/cli/approve", approval).expect(401);
        ada.post("/api/cli/approve", Map.of("request", request.id(), "code", "AAAA-AAAA"))
                .expect(400);
        cli.post("/api/cli/redeem", proof).expect(202);
        ada.post("/api/cli/approve", approval).expect(204);
        console.signedIn(console.name("eve")).post("/api/cli/approve", approval).expect(409);
        cli.post("/api/cli/redeem", Map.of("verifier", request.id())).expect(202);
        Response granted = cli.post("/api/cli/redeem", proof).expect(200);

        cli.post("/api/cli/redeem", proof).expect(202);
        assertThat(cli.send("GET", "/api/session", "", Map.of("Authorization", "Bearer " + granted.at("/bearer")))
                        .at("/user"))
                .isEqualTo(user);
        assertThat(Instant.parse(granted.at("/expires")))
                .as("the credentials from which it derives last a day")
                .isBefore(Instant.now().plus(Duration.ofDays(1)).plusSeconds(10));
    }

    @Test
    void cleanupRemovesExpiredLoginsAndKeepsTheirUser() {
        link(console.signedIn(user));
        ZoneAccess zone = console.zone();
        InstantSource tomorrow = InstantSource.offset(InstantSource.system(), Duration.ofDays(1));
        assertThat(Logins.ofUsers(zone.own()).of(user)).hasSize(2);

        new SingleUse(zone, tomorrow).removeExpired();
        new Accounts(zone, tomorrow).removeUnused();

        assertThat(Logins.ofUsers(zone.own()).of(user)).isEmpty();
        assertThat(zone.own().find(UserObjects.ACCOUNTS + "/" + user)).isPresent();
    }

    @Test
    void userAtTheLimitOfOpenRequestsDoesNotAffectOthers() {
        TestBrowser ada = console.signedIn(user);
        IntStream.range(0, OpenRequests.MAX_PER_USER)
                .mapToObj(_ -> ada.follow(WATCH, _ -> {}))
                .forEach(stream -> assertThat(stream).isNotDone());

        ada.get("/api/projects").expect(429);
        console.signedIn(console.name("bob")).get("/api/projects").expect(200);
        ada.delete("/api/session").expect(204);
    }

    private static String link(TestBrowser browser) {
        String url = browser.post("/api/login/links", "").expect(200).at("/url");
        assertThat(url).startsWith(TestConsole.ORIGIN + "/#/signin?link=");
        return url.substring(url.indexOf('=') + 1);
    }
}
