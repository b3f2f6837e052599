// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import net.statemesh.api.Labels;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.client.SignedText;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestBrowser.Response;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import net.statemesh.contracts.AddressChecksum;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletSignInTest {
    private final TestConsole console = TestConsole.reset();
    private final TestBrowser browser = console.browser();
    private final SigningKey key = keyOf(console.name("wallet"));
    private final String address = key.address().toString();

    @BeforeEach
    void admitEveryone() {
        console.set("selfService=true");
    }

    @Test
    void signatureWorksOnceOnAnyInstance() {
        String message = challenge(address);
        assertThat(message)
                .startsWith("console.test-1.example.test wants you")
                .contains(AddressChecksum.of(address), "Chain ID: 7");

        Response session = signIn(console.browser(1), message, key).expect(200);

        assertThat(session.at("/wallet")).isEqualTo(address);
        assertThat(session.at("/method")).isEqualTo("wallet");
        assertThat(session.header("Set-Cookie"))
                .startsWith("__Host-statemesh=")
                .endsWith("; Path=/; Secure; HttpOnly; SameSite=Strict")
                .doesNotContain("Domain");
        assertRefused(signIn(browser, message, key), "it was used before");
        assertRefused(signIn(browser, message.replace("moves no money", "is new"), key), "it was used before");
    }

    @Test
    void operatorWithoutAProjectSeesOnlyTheirOwnNode() {
        console.set("selfService=false");
        Map<String, String> keys = Map.of("mine", address, "theirs", "0x" + "ab".repeat(20));
        keys.forEach((name, nodeKey) -> {
            ObjectNode node = TokenAccounts.object("v1", "Node", name);
            node.withObject("/metadata/labels").put(Labels.NODE_KEY, nodeKey);
            console.administrator().create(ApiPaths.nodes(), node);
        });
        try {
            TestConsole.eventually(
                    () -> assertThat(console.zone().nodesOf(address)).containsExactly("mine"));
            browser.get("/api/nodes/mine").expect(401);
            signIn(browser, challenge(address), key).expect(200);

            assertThat(browser.get("/api/nodes/mine").expect(200).at("/node")).isEqualTo("mine");
            browser.get("/api/nodes/theirs").expect(403);
            console.signedIn(console.name("user")).get("/api/nodes/mine").expect(403);
        } finally {
            keys.keySet().forEach(name -> console.administrator().delete(ApiPaths.node(name)));
        }
    }

    @Test
    void concurrentReplaysSignInOnce() {
        String message = challenge(address);

        List<Integer> statuses = IntStream.range(0, 6)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        6, i -> signIn(console.browser(i % 2), message, key).status()))
                .toList();

        assertThat(statuses).containsOnly(200, 401).containsOnlyOnce(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^console                     | shop                              | not addressed to
            ^(\\S+)                      | $1.evil.test                      | not addressed to
            ^(\\S+)                      | $1:8443                           | not addressed to
            URI: \\S+                    | $0.evil.test                      | not addressed to
            URI: \\S+                    | $0@evil.test                      | not addressed to
            URI: https                   | URI: http                         | not addressed to
            Chain ID: 7                  | Chain ID: 1                       | its chain ID is 1 instead of 7
            Nonce: 0                     | Nonce: 1                          | not from this console
            Nonce: \\S+                  | Nonce: chosenByTheClient          | not from this console
            Issued At: \\d+              | Issued At: 2999                   | not valid yet
            Expiration Time: \\d+        | Expiration Time: 2001             | it has expired
            """)
    void correctlySignedMessageForSomethingElseIsRefused(String pattern, String replacement, String problem) {
        assertRefused(signIn(browser, challenge(address).replaceFirst(pattern, replacement), key), problem);
    }

    @Test
    void oldNonceAndAnotherSignerAreRefused() {
        String message = challenge(address).replaceFirst("\nExpiration Time: .*", "");

        assertRefused(signIn(browser, message, keyOf("somebody else")), "the signature is not that of");
        console.advance(SingleUse.LIFETIME.plusSeconds(1));
        assertRefused(signIn(browser, message, key), "its nonce has expired");
    }

    @Test
    void malformedInputNamesItsField() {
        String message = challenge(address);

        assertThat(browser.post("/api/login/wallet/challenge", Map.of("address", "0x12"))
                        .expect(400)
                        .text())
                .contains("'address'");
        for (String broken : List.of(
                "", message + "\n", message.replace("\n", "\r\n"), message.replace("Issued At: ", "Issued At: x"))) {
            assertThat(signIn(browser, broken, key).expect(400).text()).contains("'message'");
        }
        for (Object signature : List.of("0x1", "signature", 7)) {
            assertThat(browser.post("/api/login/wallet", Map.of("message", message, "signature", signature))
                            .expect(400)
                            .text())
                    .contains("'signature'");
        }
    }

    @Test
    void contractWalletDecidesForItselfAndAPrecompileIsNoWallet() {
        // The contract returns the magic value if the signature begins with 0x2a, and otherwise zero.
        String runtime = "60643560f81c602a14631626ba7e0260e01b5f5260205ff3";
        Address wallet = Transactor.exclusive(new Chain(console.chain()), key)
                .deploy(
                        new Call(
                                Optional.empty(),
                                Bytes.ofHex("77" + runtime + "5f5260186008f3"),
                                BigInteger.ZERO,
                                _ -> Optional.empty()),
                        Word.ZERO);

        assertRefused(signIn(wallet.toString(), "0x2b"), "the signature is not that of");
        assertRefused(signIn("0x" + "0".repeat(39) + "4", "0x2a"), "the signature is not that of");
        assertThat(signIn(wallet.toString(), "0x2a").expect(200).at("/user")).isEqualTo(wallet.toString());
    }

    @Test
    void withoutSelfServiceOnlyOwnersAndMembersAreAdmitted() {
        console.set("selfService=false");
        SigningKey member = keyOf(console.name("member"));

        assertThat(signIn(browser, challenge(address), key).expect(403).at("/code"))
                .isEqualTo("SM-LOGIN-004");
        assertThat(console.administrator().find(UserObjects.ACCOUNTS + "/" + address))
                .isEmpty();

        String project = console.project(AddressChecksum.of(address));
        signIn(browser, challenge(address), key).expect(200);
        assertThat(browser.get("/api/projects").at("/items/0/role")).isEqualTo("owner");
        browser.send(
                        "PUT",
                        "/api/projects/" + project + "/members/"
                                + AddressChecksum.of(member.address().toString()),
                        Map.of("role", "viewer"))
                .expect(204);
        signIn(browser, challenge(member.address().toString()), member).expect(200);
    }

    @ParameterizedTest
    @CsvSource({
        "wallets=false, 403, SM-LOGIN-003",
        "blocked=ADDRESS, 403, SM-LOGIN-004",
        "maxUsers=1, 409, SM-LOGIN-007"
    })
    void administratorsSettingKeepsAWalletOut(String setting, int status, String code) {
        SigningKey first = keyOf("first");
        signIn(console.browser(), challenge(first.address().toString()), first).expect(200);
        String message = challenge(address);

        console.set(setting.replace("ADDRESS", address));

        assertThat(signIn(browser, message, key).expect(status).at("/code")).isEqualTo(code);
        assertThat(browser.cookies()).isEmpty();
    }

    @Test
    void misspelledSettingDisablesWalletsButNotTokens() {
        String message = challenge(address);
        console.administrator()
                .mergePatch(UserObjects.SETTINGS, Json.MAPPER.valueToTree(Map.of("data", Map.of("blokced", address))));

        assertThat(signIn(browser, message, key).at("/code")).isEqualTo("SM-LOGIN-006");
        assertThat(browser.get("/api/zone").at("/signIn/wallet")).isEqualTo("false");
        console.signedIn(console.name("ada")).get("/api/session").expect(200);
    }

    private static SigningKey keyOf(String name) {
        return SigningKey.ofText(Secrets.digest(name));
    }

    private String challenge(String wallet) {
        return browser.post("/api/login/wallet/challenge", Map.of("address", wallet))
                .expect(200)
                .at("/message");
    }

    private Response signIn(String wallet, String signature) {
        return browser.post("/api/login/wallet", Map.of("message", challenge(wallet), "signature", signature));
    }

    private static Response signIn(TestBrowser browser, String message, SigningKey signer) {
        return browser.post(
                "/api/login/wallet", Map.of("message", message, "signature", SignedText.sign(signer, message)));
    }

    private static void assertRefused(Response response, String problem) {
        assertThat(response.expect(401).at("/message")).contains(problem);
        assertThat(response.header("Set-Cookie")).isEmpty();
    }
}
