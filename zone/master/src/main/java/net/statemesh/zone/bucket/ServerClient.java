// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;
import net.statemesh.zone.plan.bucket.ServerDeclaration;
import net.statemesh.zone.plan.bucket.ServerReport;

/**
 * Calls the admin API of object servers. Responses are limited in size and time, because a project's owner controls the
 * pod.
 */
final class ServerClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_RESPONSE_BYTES = 256 << 10;
    private static final int MAX_MESSAGE_CHARS = 200;

    private final BoundedHttpClient http = new BoundedHttpClient(
            options -> options.proxy(HttpClient.Builder.NO_PROXY).connectTimeout(CONNECT_TIMEOUT));

    /** A server's pod and the token that it accepts. */
    record Target(InetAddress address, String token) {
        @Override
        public String toString() {
            return address.getHostAddress();
        }
    }

    ServerReport status(Target server) throws IOException, InterruptedException {
        return send(request(server, "status").GET());
    }

    /** The declaration is in force when this returns. */
    ServerReport declare(Target server, ServerDeclaration declaration) throws IOException, InterruptedException {
        return send(request(server, "declaration")
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofByteArray(Json.standard().writeValueAsBytes(declaration))));
    }

    /** Returns {@code http://ADDRESS:PORT}. */
    static String url(String address) {
        return "http://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + ObjectServerNames.PORT;
    }

    private static HttpRequest.Builder request(Target server, String path) {
        return HttpRequest.newBuilder(URI.create(url(server.address().getHostAddress()) + "/_statemesh/" + path))
                .header("X-Statemesh-Token", server.token());
    }

    private ServerReport send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request.build(), MAX_RESPONSE_BYTES, TIMEOUT);
        String body = new String(response.body(), StandardCharsets.UTF_8);
        if (response.statusCode() != 200) {
            throw new IOException("status " + response.statusCode() + ": "
                    + body.substring(0, Math.min(body.length(), MAX_MESSAGE_CHARS))
                            .replaceAll("\\p{Cntrl}", " "));
        }
        return Optional.ofNullable(Json.standard().readValue(body, ServerReport.class))
                .orElseThrow(() -> new IOException("the response is empty"));
    }

    @Override
    public void close() {
        http.close();
    }
}
