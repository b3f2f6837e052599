// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpClientsTest {
    private static final int PATIENT_MILLIS = 120_000;
    private static final Duration PATIENT = Duration.ofMillis(PATIENT_MILLIS);

    private final BoundedHttpClient client = new BoundedHttpClient(options -> options);
    private HttpServer server;

    /** The path is the status of a response with five bytes. The path {@code /stall} never sends its body. */
    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Location", "/200");
                exchange.sendResponseHeaders(
                        Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 5);
                exchange.getResponseBody().write("hello".getBytes(UTF_8));
            }
        });
        server.createContext("/stall", exchange -> {
            exchange.sendResponseHeaders(200, 5);
            exchange.getResponseBody().flush();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @Test
    void clientLimitsTheSizeAndFollowsNoRedirect() throws IOException, InterruptedException {
        assertThat(client.send(get("/200"), 5, PATIENT).body()).asString(UTF_8).isEqualTo("hello");
        assertThat(client.send(get("/302"), 5, PATIENT).statusCode()).isEqualTo(302);
        assertThatIOException().isThrownBy(() -> client.send(get("/200"), 4, PATIENT));
    }

    @Test
    void stalledBodyTimesOut() {
        assertThatIOException()
                .isThrownBy(() -> client.send(get("/stall"), 5, Duration.ofMillis(200)))
                .withCauseInstanceOf(TimeoutException.class);
        assertThatIOException()
                .isThrownBy(() -> {
                    try (HttpCall call = new HttpCall(url("/stall"), PATIENT_MILLIS, 200)) {
                        call.text(5);
                    }
                })
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void clientThatWasClosedBeforeItsFirstRequestStaysClosed() {
        client.close();

        assertThatIOException().isThrownBy(() -> client.send(get("/200"), 5, PATIENT));
    }

    @Test
    void callLimitsTheSize() throws IOException {
        try (HttpCall exact = call("/200");
                HttpCall large = call("/200")) {
            assertThat(exact.body(5)).hasContent("hello");
            assertThatIOException()
                    .isThrownBy(() -> large.body(4).readAllBytes())
                    .withMessage("the response is larger than 4 bytes");
        }
    }

    @Test
    void callReturnsAnErrorOnlyAsText() throws IOException {
        try (HttpCall call = call("/503")) {
            assertThat(call.text(4)).isEqualTo("hell");
            assertThat(call.status()).isEqualTo(503);
            assertThatIOException().isThrownBy(() -> call.body(5));
        }
    }

    @Test
    void callFollowsRedirectsUnlessToldNotTo() throws IOException {
        try (HttpCall following = call("/302");
                HttpCall staying = call("/302")) {
            assertThat(following.status()).isEqualTo(200);
            assertThat(staying.withoutRedirects().status()).isEqualTo(302);
        }
    }

    @Test
    void callReadsNoFiles() {
        assertThatIOException()
                .isThrownBy(() -> new HttpCall(URI.create("file:/missing"), 1, 1))
                .withMessageContaining("must begin with http://");
    }

    private HttpCall call(String path) throws IOException {
        return new HttpCall(url(path), PATIENT_MILLIS, PATIENT_MILLIS);
    }

    private HttpRequest get(String path) {
        return HttpRequest.newBuilder(url(path)).build();
    }

    private URI url(String path) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    }
}
