// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.Semaphore;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Balancing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people, clients and programs do that is unusual and works elsewhere, and what they are told where it cannot work. */
class RouterLeniencyTest extends RoutedTest {
    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void answerThatIsNotStrictPasses(HttpClient.Version version) throws Exception {
        route("HTTP/1.1 200 OK\nX-Kind : old\nContent-Length: 5\nContent-Length: 5\n\nhello");

        HttpResponse<String> answer = ask(version);

        assertThat(answer.body()).isEqualTo("hello");
        assertThat(answer.headers().allValues("X-Kind")).containsExactly("old");
        assertThat(answer.headers().allValues("Content-Length")).containsExactly("5");
    }

    /** Some servers announce chunks that an answer of this status never has, and clients would wait for them. */
    @Test
    void answerWithoutContentAnnouncesNoChunks() {
        route("HTTP/1.1 204 No Content\r\nTransfer-Encoding: chunked\r\n\r\n");

        assertThat(fixture.connect().get("/").read().head()).isEqualTo("HTTP/1.1 204 No Content\r\n\r\n");
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void answerThatCannotPassIsNamed(HttpClient.Version version) throws Exception {
        route("HTTP/1.1 200 OK\r\nContent-Length: 5\r\nContent-Length: 6\r\n\r\nhello");

        HttpResponse<String> answer = ask(version);

        assertThat(answer.statusCode()).isEqualTo(502);
        assertThat(answer.body()).contains("SM-INGRESS-106", "Content-Length is repeated");
    }

    /** Netty drops what waits of a stream that it resets. */
    @Test
    void answerToAnUploadThatIsNotReadArrivesOverHttp2BeforeTheClientIsToldToStop() throws Exception {
        String page = "too large".repeat(2_000);
        route("HTTP/1.1 413 Content Too Large\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                .formatted(page.length(), page));
        try (RawHttp2 client = new RawHttp2(fixture.port(), fixture.sslContext())) {
            client.headers(1, false, RawHttp2.request("POST", "/"));
            client.frame(RawHttp2.DATA, 0, 1, new byte[10_000]);

            assertThat(client.body(1)).isEqualTo(page);
            fixture.pass(3);
            assertThat(client.await(RawHttp2.RST_STREAM).errorCode()).isZero();
            // what was under way meanwhile costs the connection nothing
            client.frame(RawHttp2.DATA, 0, 1, new byte[10_000]);
            assertThat(client.get(3).body(3)).isEqualTo(page);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 60000", "150, 500"})
    void headersThatAreTooLargeAreAnsweredOverHttp2AndTheConnectionLives(int count, int bytes) throws Exception {
        fixture.route(fixture.backend(Backend.answering("hello")).port());
        HttpClient client = fixture.httpClient(HttpClient.Version.HTTP_2);
        HttpRequest.Builder large = HttpRequest.newBuilder(fixture.uri("/"));
        for (int i = 0; i < count; i++) {
            large.header("X-Part-" + i, "~".repeat(bytes));
        }

        HttpResponse<String> refusal = client.send(large.build(), BodyHandlers.ofString());

        assertThat(refusal.statusCode()).isEqualTo(431);
        assertThat(client.send(HttpRequest.newBuilder(fixture.uri("/")).build(), BodyHandlers.ofString())
                        .body())
                .isEqualTo("hello");
        assertThat(fixture.metric("connections_total")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "/caf\u00c3\u00a9?q=\u00c3\u00bc, /caf%C3%A9?q=%C3%BC",
        "https://SHOP, /",
        "https://SHOP?a=b, /?a=b",
        "https://SHOP/x?a=b, /x?a=b"
    })
    void addressArrivesAsItIsMeant(String target, String expected) {
        fixture.route(fixture.backend(Backend.echoing()).port());

        RawClient.Answer answer = fixture.connect()
                .get(target.replace("SHOP", RouterFixture.SHOP))
                .read();

        assertThat(answer.body()).startsWith("GET " + expected + " HTTP/1.1\r\nHost: " + RouterFixture.SHOP + "\r\n");
    }

    @Test
    void spaceInAnAddressIsNamed() {
        RawClient.Answer answer = fixture.connect().get("/a page").read();

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body()).contains("a space in the target is written %20");
    }

    @Test
    void redirectToHttpsKeepsTheLettersOfAnAddress() {
        fixture.route();
        RawClient.Answer answer =
                RawClient.plain(fixture.httpPort()).get("/caf\u00c3\u00a9?a=b").read();

        assertThat(answer.header("Location")).endsWith("/caf%C3%A9?a=b");
    }

    @ParameterizedTest
    @CsvSource({"'', 443", ":8443, 8443"})
    void forwardedPortIsThatOfTheAddress(String port, String expected) {
        fixture.route(fixture.backend(Backend.echoing()).port());

        RawClient.Answer answer = fixture.connect()
                .send("GET / HTTP/1.1\r\nHost: " + RouterFixture.SHOP + port + "\r\n\r\n")
                .read();

        assertThat(answer.body()).contains("X-Forwarded-Port: " + expected + "\r\n");
    }

    @Test
    void clientThatWaitsForAWordGetsItWhereTheServerSaysNone() {
        Backend backend = fixture.backend(Backend.echoing());
        fixture.route(backend.port());
        RawClient client = fixture.connect().send(expecting("/"));
        await().until(() -> backend.requests.get() == 1);

        fixture.pass(2);

        assertThat(client.read().status()).isEqualTo(100);
        assertThat(client.send("hello").read().body()).endsWith("hello");
    }

    @Test
    void wordThatComesLateIsNotHeardTwice() {
        Semaphore said = new Semaphore(0);
        Backend backend = fixture.backend(connection -> {
            connection.readHead();
            said.acquireUninterruptibly();
            connection.write("HTTP/1.1 100 Continue\r\n\r\n");
            connection.write("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n" + connection.readBody());
        });
        fixture.route(backend.port());
        RawClient client = fixture.connect().send(expecting("/"));
        await().until(() -> backend.requests.get() == 1);

        fixture.pass(2);
        assertThat(client.read().status()).isEqualTo(100);
        said.release();

        assertThat(client.send("hello").read().body()).isEqualTo("hello");
    }

    private static String expecting(String path) {
        return "POST %s HTTP/1.1\r\nHost: %s\r\nExpect: 100-continue\r\nContent-Length: 5\r\n\r\n"
                .formatted(path, RouterFixture.SHOP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusedMethodComesWithThoseThatAreAccepted(boolean redirecting) {
        RawClient client = redirecting ? RawClient.plain(fixture.httpPort()) : fixture.connect();

        RawClient.Answer answer = client.send("TRACE / HTTP/1.1\r\nHost: " + RouterFixture.SHOP + "\r\n\r\n")
                .read();

        assertThat(answer.status()).isEqualTo(405);
        assertThat(answer.header("Allow")).contains("GET", "POST");
    }

    @Test
    void stoppedApplicationSaysSo() {
        ApplicationRoutes.PathClaim all =
                new ApplicationRoutes.PathClaim(RouterFixture.SHOP, "/", false, 80, Balancing.ROUND_ROBIN, List.of());
        fixture.apply(new ApplicationRoutes("default", "shop", 1, List.of(all), List.of(), true));
        RawClient client = fixture.connect();

        RawClient.Answer stopped = client.get("/").read();
        fixture.apply(new ApplicationRoutes("default", "shop", 1, List.of(all), List.of(), false));
        RawClient.Answer starting = client.get("/").read();

        assertThat(stopped.status()).isEqualTo(503);
        assertThat(stopped.body()).contains("This application is stopped", "statemesh apps start");
        assertThat(stopped.header("Retry-After")).as("nobody knows when").isNull();
        assertThat(starting.body()).contains("No replica of this application is ready");
        assertThat(starting.header("Retry-After")).isEqualTo("1");
    }

    /** Gives the same bytes to each connection, and reads nothing but the head of its request. */
    private void route(String answer) {
        fixture.route(fixture.backend(connection -> {
                    connection.readHead();
                    connection.write(answer);
                })
                .port());
    }

    private HttpResponse<String> ask(HttpClient.Version version) throws IOException, InterruptedException {
        return fixture.httpClient(version)
                .send(HttpRequest.newBuilder(fixture.uri("/")).build(), BodyHandlers.ofString());
    }
}
