// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodProxyTest {

    private static final String IN = "/api/v1/namespaces/default";
    private static final String WEB = IN + "/services/web:main/proxy";
    private static final int LONG_BYTES = 5 << 20;

    private static TestZone zone;
    private static FakePod web;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        zone = TestZone.startForPods(folder);
        web = new FakePod(zone, "127.0.1.2", "", PodProxyTest::answer);
        web.join(zone, "default", "web");
    }

    @AfterAll
    static void stop() {
        web.close();
        zone.close();
    }

    private static void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String said = exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String text = switch (path) {
            case "/page" -> "<a href=\"/next\">a</a><img src='near.png'><a href=\"//other.example/\">b</a>";
            case "/headers" -> exchange.getRequestHeaders().keySet().toString();
            case "/long" -> "x".repeat(LONG_BYTES);
            default -> said.strip();
        };
        exchange.getResponseHeaders()
                .set("Content-Type", path.equals("/page") || path.equals("/long") ? "text/html" : "text/plain");
        exchange.getResponseHeaders()
                .set("Location", "http://" + exchange.getRequestHeaders().getFirst("Host") + "/moved/");
        exchange.sendResponseHeaders(path.equals("/gone") ? 410 : 200, 0);
        try (exchange) {
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** kubernetes/kubernetes#8886: the slash at the end was lost. */
    @ParameterizedTest
    @ValueSource(strings = {"services/web", "services/web:main", "services/http:web:443", "pods/web", "pods/web:web"})
    void pathAndQueryArriveAsTheyWereSent(String target) {
        assertThat(zone.get(IN + "/" + target + "/proxy/a%2Fb//c/?x=%20&watch=1")
                        .at("/text"))
                .isEqualTo("GET /a%2Fb//c/?x=%20&watch=1");
    }

    /** kubernetes/kubernetes#4958 and #95129: a path without its slash is redirected, but only for those who read. */
    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
    void everyMethodIsPassedOnWithItsBody(String method) {
        assertThat(zone.call(TestZone.ADMIN, method, WEB, "text/plain", "body").at("/text"))
                .isEqualTo(method + " / body");
        assertThat(zone.get(WEB + "?q").response().headers().firstValue("Location"))
                .contains(WEB + "/?q");
    }

    /** kubernetes/kubernetes#51790: a redirect led out of the proxy. */
    @Test
    void redirectsAndLinksLeadThroughTheProxy() {
        Answer page = zone.get(WEB + "/page");

        assertThat(page.response().headers().firstValue("Location")).contains(WEB + "/moved/");
        assertThat(page.at("/text"))
                .isEqualTo("<a href=\"" + WEB + "/next\">a</a><img src='near.png'><a href=\"//other.example/\">b</a>");
        assertThat(zone.get(WEB + "/gone").code()).isEqualTo(410);
        assertThat(zone.get(WEB + "/long").response().body()).hasSize(LONG_BYTES);
    }

    @Test
    void credentialsStayWithTheServer() {
        String token = zone.create(IN + "/serviceaccounts/default/token", "{}").at("/status/token");
        assertThat(zone.call("", "GET", WEB + "/", null, null, "Authorization", "Bearer " + token)
                        .code())
                .isEqualTo(403);

        zone.user("node", "system:node:n1", "system:nodes");
        assertThat(zone.as("node", "GET", WEB + "/", null).code())
                .as("who may read Services")
                .isEqualTo(403);

        Answer seen = zone.call(
                TestZone.ADMIN,
                "GET",
                WEB + "/headers",
                null,
                null,
                "Authorization",
                "Basic eA==",
                "Impersonate-User",
                "ann",
                "Impersonate-Group",
                "system:masters",
                "X-Own",
                "1");
        assertThat(seen.at("/text"))
                .contains("X-own")
                .doesNotContainIgnoringCase("authorization")
                .doesNotContainIgnoringCase("impersonate");
    }

    @Test
    void podsAreReachedOverTlsAndThoseThatDoNotListenAreNamed() throws IOException {
        try (FakePod secure = new FakePod(zone, "127.0.1.3", "anything", PodProxyTest::answer)) {
            secure.join(zone, "default", "secure");
            assertThat(zone.get(IN + "/services/https:secure:/proxy/x").at("/text"))
                    .isEqualTo("GET /x");
        }
        assertThat(zone.get(IN + "/pods/secure/proxy/").message())
                .contains("error trying to reach secure at 127.0.1.3");
        assertThat(zone.get(IN + "/services/web:81/proxy/").message()).contains("no service port \"81\"");
        assertThat(zone.get(IN + "/pods/ftp:web:21/proxy/").code()).isEqualTo(400);
    }

    /** Outside the node's range, and the node's own address; a server listens at each, and hears nothing. */
    @ParameterizedTest
    @CsvSource({"outside,127.0.2.2", "gateway,127.0.1.1"})
    void addressesThatSomebodyWroteLeadNowhere(String name, String address) throws IOException {
        AtomicInteger heard = new AtomicInteger();
        try (FakePod other = new FakePod(zone, address, "", _ -> heard.incrementAndGet())) {
            other.join(zone, "default", name);

            assertThat(zone.get(IN + "/pods/" + name + "/proxy/").message()).contains("address not allowed");
            assertThat(zone.get(IN + "/services/" + name + "/proxy/").message())
                    .contains("none of its addresses is that of a pod");
            assertThat(heard).hasValue(0);
        }
    }

    @Test
    void podOfAnotherNamespaceCannotBeBorrowed() {
        String in = zone.namespace("borrower");
        zone.create(in + "/services", "{'metadata':{'name':'hand'},'spec':{'ports':[{'port':80}]}}");
        zone.create(
                in + "/endpoints",
                "{'metadata':{'name':'hand'},'subsets':[{'addresses':[{'ip':'127.0.1.2'}],'ports':[{'port':"
                        + web.port() + "}]}]}");
        await().untilAsserted(() ->
                assertThat(zone.get(in + "/services/hand/proxy/").message()).contains("none of its addresses"));

        FakePod.ready(zone, "borrower", "twin", "127.0.1.2", web.port());
        Answer borrowed = zone.get(in + "/pods/twin/proxy/");
        zone.delete(in + "/pods/twin?gracePeriodSeconds=0");
        assertThat(borrowed.message()).contains("address not allowed");
    }

    @Test
    void upgradedConnectionCarriesBytesBothWays() throws Exception {
        try (ServerSocket pod = new ServerSocket(0, 1, InetAddress.getByName("127.0.1.4"));
                Socket client = zone.tls(TestZone.ADMIN)
                        .getSocketFactory()
                        .createSocket("127.0.0.1", zone.server().port())) {
            FakePod.ready(zone, "default", "chat", "127.0.1.4", pod.getLocalPort());
            pod.setSoTimeout(30_000);
            send(
                    client,
                    "GET " + IN
                            + "/pods/chat/proxy/talk HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: chat\r\n\r\n");
            try (Socket accepted = pod.accept()) {
                assertThat(read(accepted, "\r\n\r\n")).startsWith("GET /talk ").containsIgnoringCase("upgrade: chat");
                send(
                        accepted,
                        "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: chat\r\n\r\nhello!");
                assertThat(read(client, "!")).startsWith("HTTP/1.1 101").endsWith("\r\n\r\nhello!");
                send(client, "thanks!");
                assertThat(read(accepted, "!")).isEqualTo("thanks!");
            }
        }
    }

    @Test
    void logsComeOverAWebSocket() throws Exception {
        try (FakeKubelet kubelet = FakeKubelet.start(zone, "node-1");
                Socket client = zone.tls(TestZone.ADMIN)
                        .getSocketFactory()
                        .createSocket("127.0.0.1", zone.server().port())) {
            kubelet.join(zone, "node-1", "talker");
            send(
                    client,
                    "GET " + IN
                            + "/pods/talker/log HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: binary.k8s.io\r\n\r\n");

            assertThat(read(client, "\r\n\r\n")).startsWith("HTTP/1.1 101").contains("binary.k8s.io");
            assertThat(read(client, "/main\n")).startsWith("\u0082").contains("line of /containerLogs/default/talker");
        }
    }

    private static void send(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String read(Socket from, String end) throws IOException {
        from.setSoTimeout(30_000);
        StringBuilder text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = from.getInputStream().read();
            assertThat(next).as("after %s", text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }
}
