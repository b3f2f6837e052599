// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.zone.ZoneAccess;

/** Makes an anonymous request to a service of the zone, and reads the whole response within limits. */
public record Fetcher(ZoneAccess zone) {
    private static final long TIMEOUT_SECONDS = 30;
    private static final int MAX_RESPONSE_BYTES = 8 << 20;

    public HttpResponse<byte[]> get(String service, URI url) {
        return send(service, HttpRequest.newBuilder(url));
    }

    public HttpResponse<byte[]> post(String service, URI url, JsonNode body) {
        return send(
                service,
                HttpRequest.newBuilder(url)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    private HttpResponse<byte[]> send(String service, HttpRequest.Builder request) {
        CompletableFuture<HttpResponse<byte[]>> response = zone.anonymous()
                .sendAsync(
                        request.build(),
                        HttpResponse.BodyHandlers.limiting(
                                HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            return response.copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            response.cancel(true);
            throw ConsoleErrors.unavailable(service, e);
        }
    }
}
