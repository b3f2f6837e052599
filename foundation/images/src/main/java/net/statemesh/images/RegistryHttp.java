// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one registry, and on to where it redirects them: big ones keep layers on other hosts. Those are trusted as the
 * platform trusts them, and never see the client's certificate or token.
 */
final class RegistryHttp implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(30);
    private static final String AUTHORIZATION = "Authorization";
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_ANSWER_BYTES = 4 << 20;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final URI root;
    private final HttpClient registry;
    private final @Nullable String apiToken;
    private @Nullable HttpClient elsewhere;

    /** The last challenge, and the registry token that was issued for it. */
    private volatile @Nullable BearerChallenge challenge;

    private volatile @Nullable String token;

    /**
     * @param tls null for plain HTTP
     * @param apiToken authenticates to the zone's token service; null if the client certificate does
     */
    RegistryHttp(String hostAndPort, @Nullable SSLContext tls, @Nullable String apiToken) {
        this.apiToken = apiToken;
        this.root = URI.create((tls == null ? "http://" : "https://") + hostAndPort + "/v2/");
        HttpClient.Builder builder = builder();
        this.registry = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /** Where all its addresses begin. */
    URI root() {
        return root;
    }

    /** Sends a request. If the registry asks for a token of the zone, fetches one and repeats the request once. */
    HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        BearerChallenge known = challenge;
        boolean isStream =
                request.bodyPublisher().filter(body -> body.contentLength() < 0).isPresent();
        if (isStream && known != null) {
            // A streamed body cannot be sent twice, so its token must not be about to expire.
            fetchToken(known);
        }
        HttpResponse<byte[]> response = follow(request);
        Optional<BearerChallenge> asked = zoneChallenge(response);
        if (asked.isEmpty() || isStream) {
            return response;
        }
        HttpResponse<byte[]> issued = fetchToken(asked.get());
        return issued.statusCode() == 200 ? follow(request) : issued;
    }

    /** Whether the registry delegates authentication to the zone's token service. */
    boolean usesZoneTokens() throws IOException, InterruptedException {
        return zoneChallenge(exchange(
                        HttpRequest.newBuilder(root).timeout(TOKEN_TIMEOUT).build(), registry))
                .isPresent();
    }

    private Optional<BearerChallenge> zoneChallenge(HttpResponse<?> response) {
        return BearerChallenge.of(response)
                .filter(asked -> isRegistry(response.request().uri()) && asked.isOfZone(root));
    }

    private HttpResponse<byte[]> fetchToken(BearerChallenge asked) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(asked.tokenUrl()).timeout(TOKEN_TIMEOUT);
        if (apiToken != null) {
            request.header(AUTHORIZATION, "Basic " + basic(apiToken));
        }
        HttpResponse<byte[]> response = exchange(request.build(), registry);
        if (response.statusCode() == 200) {
            challenge = asked;
            token = RegistryExchange.json(response.body()).path("token").asText();
        }
        return response;
    }

    /** The credentials of HTTP Basic authentication for an API token. The token service ignores the user name. */
    static String basic(String apiToken) {
        return Base64.getEncoder().encodeToString(("token:" + apiToken).getBytes(StandardCharsets.UTF_8));
    }

    private HttpRequest authorized(HttpRequest request) {
        String current = token;
        return current == null || !isRegistry(request.uri())
                ? request
                : HttpRequest.newBuilder(request, (name, value) -> true)
                        .header(AUTHORIZATION, "Bearer " + current)
                        .build();
    }

    private boolean isRegistry(URI uri) {
        return origin(uri).equals(origin(root));
    }

    private static HttpResponse<byte[]> exchange(HttpRequest request, HttpClient client)
            throws IOException, InterruptedException {
        return client.send(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_ANSWER_BYTES));
    }

    private HttpResponse<byte[]> follow(HttpRequest request) throws IOException, InterruptedException {
        HttpRequest current = request;
        for (int redirects = 0; ; redirects++) {
            HttpResponse<byte[]> answer = exchange(authorized(current), clientFor(current.uri()));
            Optional<URI> next = REDIRECTS.contains(answer.statusCode()) ? location(answer) : Optional.empty();
            if (next.isEmpty() || redirects == MAX_REDIRECTS) {
                return answer;
            }
            HttpRequest.Builder followed =
                    HttpRequest.newBuilder(current, (name, value) -> true).uri(next.get());
            current = (answer.statusCode() == 303 ? followed.GET() : followed).build();
        }
    }

    /** Where an answer leads; empty where it does not say, or would leave encryption behind. */
    static Optional<URI> location(HttpResponse<?> answer) {
        URI asked = answer.request().uri();
        return answer.headers()
                .firstValue("Location")
                .map(asked::resolve)
                .filter(next -> "https".equalsIgnoreCase(next.getScheme())
                        || ("http".equalsIgnoreCase(next.getScheme()) && "http".equalsIgnoreCase(asked.getScheme())));
    }

    private synchronized HttpClient clientFor(URI uri) {
        if (isRegistry(uri)) {
            return registry;
        }
        if (elsewhere == null) {
            elsewhere = builder().build();
        }
        return elsewhere;
    }

    /** Letters of schemes and hosts do not matter, and a port that is not said is the scheme's own (RFC 3986, 6.2). */
    private static String origin(URI uri) {
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(java.util.Locale.ROOT);
        int port = uri.getPort() >= 0 ? uri.getPort() : scheme.equals("https") ? 443 : 80;
        return scheme + "://" + String.valueOf(uri.getHost()).toLowerCase(java.util.Locale.ROOT) + ":" + port;
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
    }

    /** Ends an upload that hangs, too. */
    @Override
    public synchronized void close() {
        registry.shutdownNow();
        if (elsewhere != null) {
            elsewhere.shutdownNow();
        }
    }
}
