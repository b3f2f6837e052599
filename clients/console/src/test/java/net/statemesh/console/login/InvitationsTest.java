// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.access.Users;
import net.statemesh.client.SignedText;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import net.statemesh.evm.crypto.SigningKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InvitationsTest {
    private final TestConsole console = TestConsole.reset();
    private final String ada = console.name("ada");
    private final String bob = console.name("bob");
    private final TestBrowser owner = console.signedIn(ada);
    private final TestBrowser other = console.signedIn(bob);
    private final String project = console.project(ada);
    private final String base = "/api/projects/" + project;

    @Test
    void linkAddsOnlyOneOfSeveralPeople() {
        String code = invite(owner);
        assertThat(other.post("/api/login/invitation", Map.of("code", code))
                        .expect(200)
                        .at("/inviter"))
                .isEqualTo(ada);
        assertThat(accept(owner, code)).isEqualTo(409);
        assertThat(accept(console.browser(), code)).isEqualTo(401);
        assertThat(console.administrator().list(UserObjects.SECRETS).toString()).doesNotContain(code);
        TestBrowser rival = console.browser(1);
        rival.cookies().putAll(console.signedIn(console.name("eve")).cookies());

        var first = CompletableFuture.supplyAsync(() -> accept(rival, code), Thread::startVirtualThread);

        assertThat(List.of(accept(other, code), first.join())).containsExactlyInAnyOrder(200, 404);
        assertThat(owner.get(base + "/members").json().findValuesAsText("role")).containsExactly("owner", "developer");
        assertThat(owner.get(base + "/audit").at("/items/0/resource")).isEqualTo("invitations");
    }

    @Test
    void onlyOwnersManageInvitations() {
        String code = invite(owner);
        String path = "/invitations/" + owner.get(base + "/invitations").at("/items/0/id");
        setRole("developer");

        other.get(base + "/invitations").expect(403);
        other.post(base + "/invitations", Map.of("role", "viewer", "days", 1)).expect(403);
        other.delete(base + path).expect(403);
        other.delete("/api/projects/" + console.project(bob) + path).expect(404);
        owner.delete(base + path).expect(204);

        assertThat(accept(other, code)).isEqualTo(404);
    }

    @Test
    void linkExpires() {
        String code = invite(owner);
        owner.post(base + "/invitations", Map.of("role", "viewer", "days", 31)).expect(400);
        Invitations tomorrow =
                new Invitations(console.zone(), () -> Instant.now().plus(Duration.ofDays(1)));

        assertThatThrownBy(() -> tomorrow.accept(code, bob)).hasMessageContaining("has expired");
    }

    @Test
    void linkStaysVoidAfterItsSenderWasDemotedOrRevoked() {
        TestBrowser guest = console.signedIn(console.name("eve"));
        setRole("owner");
        String code = invite(other);
        setRole("developer");
        assertThat(accept(guest, code)).isEqualTo(404);
        setRole("owner");
        assertThat(accept(guest, code)).isEqualTo(404);
        assertThat(owner.get(base + "/invitations").expect(200).json().get("items"))
                .isEmpty();

        String ofPrimary = invite(owner);
        new Users(console.administrator()).revoke(ada);
        console.addUser(ada);
        assertThat(accept(guest, ofPrimary)).isEqualTo(404);
    }

    @Test
    void linkAdmitsOneWalletToAClosedZone() {
        String code = invite(owner);

        assertThat(List.of(signInWithNewWallet(""), signInWithNewWallet(code), signInWithNewWallet(code)))
                .containsExactly(403, 200, 404);
    }

    @Test
    void linkOverridesNoSettingAndGivesOnlyItsProject() {
        String code = invite(owner);
        SigningKey key = newKey();
        TestBrowser guest = console.browser();
        console.set("wallets=false");
        assertThat(guest.post("/api/login/wallet", Map.of("invitation", code)).at("/code"))
                .isEqualTo(LoginErrors.DISABLED.code());
        console.set("wallets=true", "blocked=" + key.address());
        assertThat(signIn(guest, key, code)).isEqualTo(403);
        console.set("blocked=" + ada);
        assertThat(signIn(guest, key, code)).isEqualTo(404);
        console.set("blocked=");

        assertThat(signIn(guest, key, code)).isEqualTo(200);
        assertThat(guest.post("/api/projects", Map.of("name", "own")).at("/code"))
                .isEqualTo(LoginErrors.DISABLED.code());
        guest.get("/api/projects/" + console.project(bob) + "/members").expect(403);
    }

    /** Members are admitted up to twice maxUsers, however they were added. */
    @Test
    void linkDoesNotExceedTheLimitOfUsers() {
        assertThat(List.of(signInWithNewWallet(invite(owner)), signInWithNewWallet(invite(owner))))
                .containsOnly(200);
        console.set("maxUsers=1");

        assertThat(signInWithNewWallet(invite(owner))).isEqualTo(409);
    }

    @Test
    @Tag("slow")
    void invitationsAreLimited() {
        for (int i = 0; i < Invitations.MAX_PER_PROJECT; i++) {
            invite(owner);
        }
        owner.post(base + "/invitations", Map.of("role", "viewer", "days", 1)).expect(409);
    }

    private int signInWithNewWallet(String code) {
        return signIn(console.browser(), newKey(), code);
    }

    private SigningKey newKey() {
        return SigningKey.ofText(Secrets.digest(console.name("invited")));
    }

    private static int signIn(TestBrowser browser, SigningKey key, String code) {
        String message = browser.post(
                        "/api/login/wallet/challenge",
                        Map.of("address", key.address().toString()))
                .at("/message");
        return browser.post(
                        "/api/login/wallet",
                        Map.of("message", message, "signature", SignedText.sign(key, message), "invitation", code))
                .status();
    }

    private void setRole(String role) {
        owner.send("PUT", base + "/members/" + bob, Map.of("role", role)).expect(204);
    }

    private String invite(TestBrowser sender) {
        return sender.post(base + "/invitations", Map.of("role", "developer", "days", 1))
                .expect(200)
                .at("/url")
                .replaceFirst(".*=", "");
    }

    private static int accept(TestBrowser browser, String code) {
        return browser.post("/api/login/invitation", Map.of("code", code, "accept", true))
                .status();
    }
}
