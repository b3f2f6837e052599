// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.zone.ZoneAccess;

/**
 * Forwards one request, and streams its response. Only the client's {@code Accept} and {@code Content-Type} headers
 * pass.
 */
public record Forwarder(ZoneAccess zone) {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(55);
    private static final int PIECE_BYTES = 16 << 10;
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE");

    /**
     * Every server reads such a path in the same way: it has no dot segments, empty segments, or encoded characters
     * other than colons.
     */
    private static final Pattern SEGMENT = Pattern.compile("(?!\\.\\.?$)([\\w.:@-]|%3[aA]){1,253}");

    /** A browser renders none of these as a document. */
    private static final Pattern DATA = Pattern.compile("application/(json|yaml|[\\w.@+-]*protobuf)(;.*)?");

    /** Returns the URL at a service for a request whose path begins with the prefix. */
    public static URI resolve(URI service, Exchange exchange, String prefix) {
        String path = exchange.path().substring(prefix.length());
        if (!Stream.of(path.split("/", -1)).allMatch(SEGMENT.asMatchPredicate())) {
            throw LoginErrors.error(ConsoleErrors.INVALID, "The path has an empty, relative or encoded segment.");
        }
        try {
            return new URI(service.toString().replaceFirst("/$", "") + "/"
                    + exchange.target().substring(prefix.length()));
        } catch (URISyntaxException _) {
            throw LoginErrors.error(ConsoleErrors.INVALID, "The query has a character that must be percent-encoded.");
        }
    }

    public void forward(Exchange exchange, String service, URI url, Optional<String> token)
            throws IOException, InterruptedException {
        HttpResponse<InputStream> response;
        try {
            response = zone.anonymous().send(request(exchange, url, token), HttpResponse.BodyHandlers.ofInputStream());
        } catch (IOException e) {
            throw ConsoleErrors.unavailable(service, e);
        }
        if (!exchange.parameter("watch").isEmpty()
                || !exchange.parameter("follow").isEmpty()) {
            // A stream would hold one of the router's few compressors for as long as it is open.
            exchange.setHeader("Cache-Control", "no-store, no-transform");
        }
        try (InputStream body = response.body()) {
            exchange.begin(
                    response.statusCode(),
                    response.headers()
                            .firstValue("Content-Type")
                            .filter(DATA.asMatchPredicate())
                            .orElse("text/plain; charset=utf-8"));
            byte[] piece = new byte[PIECE_BYTES];
            for (int length = body.read(piece); length >= 0; length = body.read(piece)) {
                exchange.write(piece, length);
            }
            exchange.end();
        }
    }

    private static HttpRequest request(Exchange exchange, URI url, Optional<String> token) {
        if (!METHODS.contains(exchange.method())) {
            throw LoginErrors.error(
                    ConsoleErrors.INVALID, "The method must be one of " + String.join(", ", METHODS) + ".");
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .timeout(RESPONSE_TIMEOUT)
                .method(exchange.method(), HttpRequest.BodyPublishers.ofByteArray(exchange.body()));
        Stream.of("Accept", "Content-Type")
                .filter(name -> !exchange.header(name).isEmpty())
                .forEach(name -> request.header(name, exchange.header(name)));
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        return request.build();
    }
}
