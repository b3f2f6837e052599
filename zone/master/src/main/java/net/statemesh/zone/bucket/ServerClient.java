// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.zone.plan.bucket.ServerDeclaration;
import net.statemesh.zone.plan.bucket.ServerReport;
import org.jspecify.annotations.Nullable;

/**
 * Calls the admin API of object servers. Responses are limited in size and time, because a project's owner controls the
 * pod.
 */
final class ServerClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_RESPONSE_BYTES = 256 << 10;
    private static final int MAX_MESSAGE_CHARS = 200;
    private static final ObjectMapper JSON = new ObjectMapper();

    private @Nullable HttpClient http;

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
                .PUT(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(declaration))));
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
        CompletableFuture<HttpResponse<String>> pending = http().sendAsync(
                        request.build(),
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
        try {
            HttpResponse<String> response = pending.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            String body = response.body();
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode() + ": "
                        + body.substring(0, Math.min(body.length(), MAX_MESSAGE_CHARS))
                                .replaceAll("\\p{Cntrl}", " "));
            }
            return Optional.ofNullable(JSON.readValue(body, ServerReport.class))
                    .orElseThrow(() -> new IOException("the response is empty"));
        } catch (ExecutionException e) {
            throw new IOException("the connection failed", e);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + TIMEOUT.toSeconds() + " s", e);
        } finally {
            pending.cancel(true);
        }
    }

    /** A zone without buckets needs no client, and so no selector thread. */
    private synchronized HttpClient http() {
        if (http == null) {
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .build();
        }
        return http;
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.shutdownNow();
        }
    }
}
