// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.console.TestBrowser.Response;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a page on another host of the zone's domain can make a browser send, and what the proxies refuse to forward. */
class IsolationTest {
    private static final String APPLICATION = "https://shop.test-1.example.test";

    private final TestConsole console = TestConsole.reset();
    private final String user = console.name("ada");
    private final TestBrowser browser = console.signedIn(user);

    static Stream<Map<String, String>> foreignRequests() {
        return Stream.of(
                Map.of("Origin", APPLICATION, "Sec-Fetch-Site", "same-site"),
                Map.of("Origin", APPLICATION),
                Map.of("Origin", "null"),
                Map.of("Origin", TestConsole.ORIGIN + ":8443"),
                Map.of("Origin", TestConsole.ORIGIN.replace("https", "http")),
                Map.of("Sec-Fetch-Site", "same-site"),
                Map.of("Sec-Fetch-Site", "cross-site"),
                Map.of("Sec-Fetch-Site", "none"),
                Map.of());
    }

    @ParameterizedTest
    @MethodSource("foreignRequests")
    void cookieCountsOnlyInRequestsOfTheConsolesOwnPages(Map<String, String> headers) {
        for (String request : List.of(
                "GET /api/session",
                "GET /api/k8s/api",
                "POST /api/login/links",
                "POST /api/projects",
                "OPTIONS /api/projects")) {
            Response response =
                    browser.send(request.split(" ", 2)[0], request.split(" ", 2)[1], Map.of("name", "x"), headers);

            assertThat(response.status()).as(request).isIn(401, 403);
            assertThat(response.header("Access-Control-Allow-Origin")).isEmpty();
            assertThat(response.header("Cross-Origin-Resource-Policy")).isEqualTo("same-origin");
        }
    }

    @Test
    void applicationCanNeitherSignABrowserInNorOutNorOpenATerminal() {
        Map<String, String> foreign = Map.of("Origin", APPLICATION);
        String eve = console.addUser(console.name("eve"));

        browser.send("POST", "/api/login/token", Map.of("token", eve), foreign).expect(403);
        browser.send("DELETE", "/api/session", "", foreign).expect(403);
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThatThrownBy(http.newWebSocketBuilder()
                            .subprotocols("v5.channel.k8s.io")
                            .header("Origin", APPLICATION)
                            .header(
                                    "Cookie",
                                    TestBrowser.COOKIE + "=" + browser.cookies().get(TestBrowser.COOKIE))
                            .buildAsync(
                                    URI.create("ws://" + browser.server().getAuthority()
                                            + "/api/k8s/api/v1/namespaces/a/pods/b/exec"),
                                    new WebSocket.Listener() {})::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            WebSocketHandshakeException.class,
                            e -> assertThat(String.valueOf(e.getResponse().body()))
                                    .contains("SM-CONSOLE-003"));
        }
        assertThat(browser.get("/api/session").at("/user")).isEqualTo(user);
    }

    /** Browsers reserve only names that begin with {@code __Host-}, so an application can set all of these for the whole domain. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                ",__Host-statemesh",
                "a=b, __Host-statemesh",
                "__host-Statemesh",
                "%5F_Host-statemesh",
                "$Version=1,__Host-statemesh"
            })
    void cookieThatAnApplicationSetsNeitherSignsInNorHidesTheLogin(String name) {
        String planted = console.addUser(console.name("eve"));
        TestBrowser anonymous = console.browser();

        anonymous.cookies().put(name, planted);
        browser.cookies().put(name, planted);

        anonymous.get("/api/session").expect(401);
        assertThat(browser.get("/api/session").at("/user")).isEqualTo(user);
    }

    @Test
    void onlyThePageRunsScriptsAndNothingCanBeFramed() {
        assertThat(browser.get("/").expect(200).header("Content-Security-Policy"))
                .contains(
                        "default-src 'none'",
                        "script-src 'self';",
                        "frame-ancestors 'none'",
                        "require-trusted-types-for 'script'")
                .doesNotContain("unsafe");
        for (String path :
                List.of("/api/session", "/api/k8s/api", "/api/k8s/healthz", "/absent", "/assets/..%2Findex.html")) {
            Response response = browser.get(path);
            assertThat(response.header("Content-Security-Policy"))
                    .isEqualTo("default-src 'none'; frame-ancestors 'none'; sandbox");
            assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
            assertThat(response.header("Content-Type")).matches("application/json|text/plain; charset=utf-8");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/api/k8s/api/v1/namespaces/a/pods/b/proxy/, 400",
        "/api/k8s/api/v1/namespaces/a/pods/b/proxy, 403",
        "/api/k8s/api/v1/namespaces/a/services/https:b:443/proxy/page, 403",
        "/api/k8s/api/v1/namespaces/a/pods/b/%70roxy, 400",
        "/api/k8s/api/v1/namespaces/a/pods/b/log/../proxy, 400",
        "/api/k8s//127.0.0.1/, 400"
    })
    void proxyServesNoContentOfPods(String path, int status) {
        assertThat(browser.get(path).expect(status).at("/code")).startsWith("SM-CONSOLE-");
    }

    @Test
    void proxyAddsNoPermissionsOfItsOwn() {
        Map<String, String> headers = Map.of(
                "Sec-Fetch-Site", "same-origin", "Impersonate-User", "admin", "Impersonate-Group", "system:masters");

        for (String path : List.of("/api/v1/nodes", "/api/v1/pods", ApiPaths.projects(), UserObjects.ACCOUNTS)) {
            assertThat(browser.send("GET", "/api/k8s" + path, "", headers)
                            .expect(403)
                            .at("/message"))
                    .contains("statemesh-users:" + user);
        }
    }

    @Test
    void publicChainEndpointForwardsOnlyWalletMethods() {
        Map<String, String> foreign = Map.of("Origin", APPLICATION);
        String call = "{\"id\": 1, \"method\": \"%s\", \"params\": []}";

        assertThat(browser.send("POST", "/api/rpc", call.formatted("eth_chainId"), foreign)
                        .at("/result"))
                .isEqualTo("0x7");
        for (String body : List.of(
                call.formatted("debug_traceCall"),
                "[" + call.formatted("eth_chainId") + "," + call.formatted("admin_peers") + "]",
                "")) {
            assertThat(browser.send("POST", "/api/rpc", body, foreign).at("/error/code"))
                    .isEqualTo("-32601");
        }
    }

    @Test
    void malformedAndOversizedBodiesAreRefused() {
        for (String body : List.of("", "{", "[]", "null", "{\"token\": 7}", "[".repeat(5000))) {
            browser.post("/api/login/token", body).expect(400);
        }
        browser.post("/api/login/token", " ".repeat(20_000)).expect(413);
        browser.post("/api/k8s/api", " ".repeat(2 << 20)).expect(413);
        browser.get("/api/session").expect(200);
    }

    @Test
    void requestsThatNeverFinishTheirBodiesGiveWay() throws IOException {
        try (Parts parts = new Parts()) {
            List<Socket> sockets = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                sockets.add(parts.keep(
                        new Socket(browser.server().getHost(), browser.server().getPort())));
                sockets.getLast()
                        .getOutputStream()
                        .write("POST /api/login/token HTTP/1.1\r\nContent-Length: 9\r\n\r\n".getBytes(UTF_8));
            }

            sockets.getFirst().setSoTimeout(30_000);
            assertThat(sockets.getFirst().getInputStream().read()).isEqualTo(-1);
            browser.get("/api/session").expect(200);
        }
    }
}
