// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import net.statemesh.images.Digest;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;

/**
 * A client of one repository's Git LFS server (Git LFS Batch API, basic transfers). The server's address follows from
 * the remote alone, so a commit cannot choose it with .lfsconfig. Messages omit download URLs, which hold signatures.
 */
final class LfsServer implements AutoCloseable {
    private static final String MEDIA_TYPE = "application/vnd.git-lfs+json";
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final int MAX_MESSAGE_CHARS = 200;
    private static final int MAX_REDIRECTS = 5;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final String endpoint;
    private final GitAddress address;
    private final Instant deadline;
    private final LfsNetwork network;
    private final boolean allowsPrivate;
    private final BoundedHttpClient http;
    private final Map<String, JsonNode> located = new HashMap<>();

    /** @param address the address that is being deployed; its credentials are sent only to its own server */
    LfsServer(String remote, GitAddress address, Instant deadline, LfsNetwork network) throws IOException {
        if (!remote.matches("(?i)https?://.*")) {
            throw new IOException("without git-lfs, only an https:// or http:// repository can supply it");
        }
        this.endpoint = remote.replaceFirst("(\\.git)?/*$", "") + ".git/info/lfs/objects/batch";
        this.address = address;
        this.deadline = deadline;
        this.network = network;
        // The commit chooses the remote of a submodule, so a private remote alone is not enough.
        this.allowsPrivate = network.isPrivate(address.url()) && network.isPrivate(remote);
        ProxySelector proxies = new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                try {
                    return List.of(network.proxies().proxyOf(uri));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public void connectFailed(URI uri, SocketAddress proxy, IOException cause) {
                // The request reports the failure.
            }
        };
        this.http = new BoundedHttpClient(options -> options.proxy(proxies).connectTimeout(CONNECT_TIMEOUT));
    }

    /** Asks where the files of the following downloads are. */
    void locate(List<LfsFiles.Pointer> pointers) throws IOException {
        ObjectNode body = Json.object().put("operation", "download");
        ArrayNode objects = body.putArray("objects");
        pointers.forEach(
                pointer -> objects.addObject().put("oid", pointer.oid()).put("size", pointer.sizeBytes()));
        byte[] response = send(
                HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(body.toString())),
                endpoint,
                Map.of("Accept", MEDIA_TYPE, "Content-Type", MEDIA_TYPE),
                BoundedHttpClient.inMemory(MAX_RESPONSE_BYTES));
        located.clear();
        try {
            Json.standard()
                    .readTree(response)
                    .path("objects")
                    .forEach(object -> located.put(object.path("oid").asText(), object));
        } catch (JsonProcessingException e) {
            throw new IOException("the server's response is not JSON", e);
        }
    }

    /** Overwrites the pointer, so that the file keeps its mode. */
    void download(LfsFiles.Pointer pointer) throws IOException {
        JsonNode object = located.getOrDefault(pointer.oid(), MissingNode.getInstance());
        JsonNode action = object.at("/actions/download");
        if (!action.has("href")) {
            String message = object.at("/error/message").asText("it gives no reason");
            throw new IOException("the server does not offer the file: "
                    + message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)));
        }
        Map<String, String> headers = new HashMap<>();
        action.path("header").forEachEntry((name, value) -> headers.put(name, value.asText()));
        send(
                HttpRequest.newBuilder(),
                action.path("href").asText(),
                headers,
                BodyHandlers.limiting(
                        BodyHandlers.ofFile(pointer.file(), WRITE, TRUNCATE_EXISTING), pointer.sizeBytes()));
        MessageDigest sha256 = Digest.sha256();
        Files.copy(pointer.file(), new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
        if (!Digest.finish(sha256).value().equals("sha256:" + pointer.oid())) {
            throw new IOException("the download does not have the checksum that the commit records");
        }
    }

    private <T> T send(HttpRequest.Builder template, String url, Map<String, String> headers, BodyHandler<T> body)
            throws IOException {
        try {
            URI first = URI.create(url);
            URI uri = first;
            for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
                HttpResponse<Optional<T>> response = exchange(request(template, uri, first, headers), body);
                Optional<T> content = response.body();
                if (content.isPresent()) {
                    return content.get();
                }
                Optional<String> location = response.headers().firstValue("Location");
                if (response.statusCode() / 100 != 3 || location.isEmpty()) {
                    throw new IOException(uri.getHost() + " responded with status " + response.statusCode());
                }
                uri = uri.resolve(location.get());
            }
            throw new IOException("the server redirected more than " + MAX_REDIRECTS + " times");
        } catch (UncheckedIOException e) {
            throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IOException("the server named an address or a header that is not valid", e);
        }
    }

    /** The headers can hold a token, so they do not follow a redirect to another server. */
    private HttpRequest request(HttpRequest.Builder template, URI uri, URI first, Map<String, String> headers)
            throws IOException {
        String schemes = endpoint.matches("(?i)https:.*") ? "https" : "https?";
        if (!String.valueOf(uri.getScheme()).matches("(?i)" + schemes)) {
            throw new IOException("the server named an address that does not use HTTPS");
        }
        HttpRequest.Builder request = template.copy().uri(uri);
        String credentials = address.user() + ":" + address.password();
        if (!serverOf(uri).equalsIgnoreCase(address.server())) {
            network.requireAllowed(uri, allowsPrivate);
        } else if (!credentials.equals(":")) {
            request.setHeader(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        }
        if (serverOf(uri).equalsIgnoreCase(serverOf(first))) {
            headers.forEach(request::setHeader);
        }
        return request.build();
    }

    /** The response has a body only if its status is 200. */
    private <T> HttpResponse<Optional<T>> exchange(HttpRequest request, BodyHandler<T> body) throws IOException {
        BodyHandler<Optional<T>> ifSuccessful = response -> response.statusCode() == 200
                ? BodySubscribers.mapping(body.apply(response), Optional::of)
                : BodySubscribers.limiting(BodySubscribers.replacing(Optional.<T>empty()), MAX_RESPONSE_BYTES);
        try {
            return http.send(request, ifSuccessful, Duration.between(Instant.now(), deadline));
        } catch (IOException e) {
            throw e.getCause() instanceof TimeoutException
                    ? new IOException("the downloads took more than " + Git.LIMIT.toMinutes() + " minutes", e)
                    : new IOException("the request to " + request.uri().getHost() + " failed: " + e.getCause(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the download was interrupted");
        }
    }

    private static String serverOf(URI uri) {
        return uri.getScheme() + "://" + uri.getRawAuthority();
    }

    @Override
    public void close() {
        http.close();
    }
}
