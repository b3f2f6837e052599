// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.console.http.Json;

/** Sends requests as the console's own page does, and keeps the cookies. */
public final class TestBrowser {
    public static final String COOKIE = "__Host-statemesh";

    /** A whole response. */
    public record Response(int status, HttpHeaders headers, String text) {
        public Response expect(int expected) {
            assertThat(status).as(text).isEqualTo(expected);
            return this;
        }

        public JsonNode json() {
            return Json.parse(text.getBytes(UTF_8));
        }

        public String at(String pointer) {
            return json().at(pointer).asText();
        }

        public String header(String name) {
            return String.join("\n", headers.allValues(name));
        }
    }

    private final HttpClient http;
    private final URI server;
    private final Map<String, String> cookies = new ConcurrentHashMap<>();

    TestBrowser(HttpClient http, URI server) {
        this.http = http;
        this.server = server;
    }

    public URI server() {
        return server;
    }

    public Map<String, String> cookies() {
        return cookies;
    }

    public Response get(String path) {
        return send("GET", path, "");
    }

    public Response post(String path, Object body) {
        return send("POST", path, body);
    }

    public Response delete(String path) {
        return send("DELETE", path, "");
    }

    /** Asks for the plan of an operation. */
    public Response plan(String project, String operation, Map<String, ?> input) {
        return post("/api/projects/" + project + "/operations/" + operation + "/plan", Map.of("input", input));
    }

    public Response run(String project, String operation, Map<String, ?> input, String digest) {
        return post(
                "/api/projects/" + project + "/operations/" + operation + "/run",
                Map.of("input", input, "digest", digest));
    }

    /** Plans and runs an operation that must succeed, and returns its plan. */
    public Response perform(String project, String operation, Map<String, ?> input) {
        Response plan = plan(project, operation, input).expect(200);
        assertThat(run(project, operation, input, plan.at("/digest"))
                        .expect(200)
                        .text())
                .contains("\"type\":\"result\"");
        return plan;
    }

    /** A body that is not a string is sent as JSON. */
    public Response send(String method, String path, Object body) {
        return send(method, path, body, Map.of("Origin", TestConsole.ORIGIN, "Sec-Fetch-Site", "same-origin"));
    }

    /** Sends these headers instead of those of the console's page. */
    public Response send(String method, String path, Object body, Map<String, String> headers) {
        HttpResponse<String> response = http.sendAsync(
                        request(method, path, body, headers), HttpResponse.BodyHandlers.ofString())
                .join();
        for (String line : response.headers().allValues("Set-Cookie")) {
            String[] cookie = line.split(";", 2)[0].split("=", 2);
            cookies.compute(cookie[0], (_, _) -> line.contains("Max-Age=0;") ? null : cookie[1]);
        }
        return new Response(response.statusCode(), response.headers(), response.body());
    }

    /** Opens a stream. The result completes when the stream ends. */
    public CompletableFuture<Boolean> follow(String path, Consumer<String> lines) {
        HttpResponse<Stream<String>> response = http.sendAsync(
                        request("GET", path, "", Map.of("Sec-Fetch-Site", "same-origin")),
                        HttpResponse.BodyHandlers.ofLines())
                .join();
        assertThat(response.statusCode()).isEqualTo(200);
        return CompletableFuture.runAsync(() -> response.body().forEach(lines), Thread::startVirtualThread)
                .handle((_, _) -> true);
    }

    private HttpRequest request(String method, String path, Object body, Map<String, String> headers) {
        String text =
                body instanceof String raw ? raw : Json.MAPPER.valueToTree(body).toString();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + path))
                .timeout(Duration.ofMinutes(1))
                .method(method, HttpRequest.BodyPublishers.ofString(text))
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
        if (!cookies.isEmpty()) {
            request.header(
                    "Cookie", cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        headers.forEach(request::setHeader);
        return request.build();
    }
}
