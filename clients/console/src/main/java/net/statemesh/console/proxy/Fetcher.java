// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.zone.ZoneAccess;

/** Makes an anonymous request to a service of the zone, and reads the whole response within limits. */
public record Fetcher(ZoneAccess zone) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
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
        try {
            return zone.anonymousClient().send(request.build(), MAX_RESPONSE_BYTES, TIMEOUT);
        } catch (IOException e) {
            throw ConsoleErrors.unavailable(service, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ConsoleErrors.unavailable(service, e);
        }
    }
}
