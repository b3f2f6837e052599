// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import net.statemesh.api.FieldManagers;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;

/**
 * A client for one Kubernetes API server and one identity. Objects are JSON trees, and every failure is a
 * {@link StateMeshException}. It is thread-safe. Calls block, and it does not retry failures. The address and
 * credentials are fixed at construction. Closing it aborts open requests and watches.
 */
public final class ApiClient implements AutoCloseable {
    /** Generous, because it includes the CLI's own warm-up, which takes seconds on a busy machine. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final int PAGE_SIZE = 500;
    private static final int HTTP_PORT = 80;
    private static final int GONE = 410;

    private final Kubeconfig who;
    private final URI endpoint;
    private final Duration responseTimeout;
    private final BoundedHttpClient http;

    public ApiClient(Kubeconfig who) {
        this(who, RESPONSE_TIMEOUT);
    }

    /** Creates a client with a timeout that applies to every request except streams. */
    public ApiClient(Kubeconfig who, Duration responseTimeout) {
        this.who = who;
        this.responseTimeout = responseTimeout;
        Kubeconfig reachable = ServerFailover.apply(who);
        this.endpoint = reachable.server();
        this.http = new BoundedHttpClient(options -> configure(options, reachable));
    }

    private static HttpClient.Builder configure(HttpClient.Builder builder, Kubeconfig who) {
        URI proxy = who.route().proxy();
        if (proxy != null) {
            int port = proxy.getPort() < 0 ? HTTP_PORT : proxy.getPort();
            builder.proxy(ProxySelector.of(new InetSocketAddress(proxy.getHost(), port)));
        }
        if ("https".equals(who.server().getScheme())) {
            builder.sslContext(ClientTls.ofApi(who));
            if (who.route().tlsName() != null) {
                SSLParameters parameters = new SSLParameters();
                parameters.setServerNames(List.of(new SNIHostName(who.route().tlsName())));
                builder.sslParameters(parameters);
            }
        }
        return builder.connectTimeout(CONNECT_TIMEOUT);
    }

    public Kubeconfig who() {
        return who;
    }

    /** Returns an object, or throws if it does not exist. */
    public JsonNode get(String path) {
        return call(path, request(path).GET());
    }

    /** Returns an object, or empty if it does not exist. An unknown path is an error. */
    public Optional<JsonNode> find(String path) {
        HttpResponse<byte[]> response = send(request(path).GET());
        JsonNode body = Json.treeOrMissing(response.body());
        if (response.statusCode() == 404 && body.path("details").has("name")) {
            return Optional.empty();
        }
        return Optional.of(checked(response, body, path));
    }

    /** Like {@link #find}, but also returns empty if the server does not know the group, version or namespace. */
    public Optional<JsonNode> findPath(String path) {
        HttpResponse<byte[]> response = send(request(path).GET());
        return response.statusCode() == 404
                ? Optional.empty()
                : Optional.of(checked(response, Json.treeOrMissing(response.body()), path));
    }

    /** Returns all items of a collection, reading it page by page. */
    public List<JsonNode> list(String path) {
        List<JsonNode> items = new ArrayList<>();
        String first = path + (path.indexOf('?') < 0 ? "?" : "&") + "limit=" + PAGE_SIZE;
        String from = "";
        do {
            String page = from.isEmpty() ? first : first + "&continue=" + ApiPaths.encode(from);
            HttpResponse<byte[]> response = send(request(page).GET());
            JsonNode list;
            if (response.statusCode() == GONE && !from.isEmpty()) {
                items.clear(); // The continue token expired. Read the list unpaged, as kubectl does.
                list = get(path);
            } else {
                list = checked(response, Json.treeOrMissing(response.body()), page);
            }
            list.path("items").forEach(items::add);
            from = list.at("/metadata/continue").asText("");
        } while (!from.isEmpty());
        return items;
    }

    /** Like {@link #list}, but returns an empty list if the caller lacks the permission. */
    public List<JsonNode> listIfAllowed(String path) {
        return ClientErrors.unlessForbidden(() -> list(path), List.of());
    }

    /** Returns a list object with the resourceVersion from which a watch can start. */
    public JsonNode collection(String path) {
        return get(path);
    }

    public JsonNode create(String path, JsonNode object) {
        return call(
                path, request(path).header("Content-Type", "application/json").POST(body(object)));
    }

    /** Runs a server-side apply as {@code statemesh-cli}, taking over fields that other managers own. */
    public JsonNode apply(String path, JsonNode object, boolean dryRun) {
        return applyWith(
                path, object, "?fieldManager=" + FieldManagers.CLI + "&force=true" + (dryRun ? "&dryRun=All" : ""));
    }

    /** Runs a server-side apply that is a conflict if it would change a field of another manager. */
    JsonNode applyUnforced(String path, JsonNode object, String manager) {
        return applyWith(path, object, "?fieldManager=" + manager);
    }

    private JsonNode applyWith(String path, JsonNode object, String query) {
        return call(
                path,
                request(path + query)
                        .header("Content-Type", "application/apply-patch+yaml")
                        .method("PATCH", body(object)));
    }

    public JsonNode mergePatch(String path, JsonNode patch) {
        return call(
                path,
                request(path + "?fieldManager=" + FieldManagers.CLI)
                        .header("Content-Type", "application/merge-patch+json")
                        .method("PATCH", body(patch)));
    }

    /** Deletes an object. Its dependents are deleted in the background. */
    public JsonNode delete(String path) {
        return call(path, request(path + "?propagationPolicy=Background").DELETE());
    }

    /** Throws whatever {@link #delete} would throw, and changes nothing. */
    public void checkDeletion(String path) {
        call(path, request(path + "?dryRun=All").DELETE());
    }

    /** Watches a collection from {@code resourceVersion}. The caller must close the watch. */
    public Watch watch(String path, String resourceVersion) {
        String separator = path.indexOf('?') < 0 ? "?" : "&";
        return new Watch(
                stream(path + separator + "watch=true&allowWatchBookmarks=true&resourceVersion=" + resourceVersion));
    }

    /** Streams a response body without a timeout, for logs and watches. */
    public InputStream stream(String path) {
        try {
            HttpResponse<InputStream> response = http().send(
                            HttpRequest.newBuilder(URI.create(base() + path))
                                    .headers(headers())
                                    .build(),
                            BodyHandlers.ofInputStream());
            if (response.statusCode() >= 400) {
                try (InputStream body = response.body()) {
                    throw ApiFailures.of(
                            response.statusCode(), Json.treeOrMissing(body.readNBytes(MAX_RESPONSE_BYTES)), path, who);
                }
            }
            return response.body();
        } catch (IOException e) {
            throw ApiFailures.unreachable(who, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    HttpClient http() {
        return http.streaming();
    }

    /** Returns the server's URL without a trailing slash. */
    String base() {
        String server = endpoint.toString();
        return server.endsWith("/") ? server.substring(0, server.length() - 1) : server;
    }

    private JsonNode call(String path, HttpRequest.Builder request) {
        HttpResponse<byte[]> response = send(request);
        return checked(response, Json.treeOrMissing(response.body()), path);
    }

    private JsonNode checked(HttpResponse<byte[]> response, JsonNode body, String path) {
        if (response.statusCode() >= 400) {
            throw ApiFailures.of(response.statusCode(), body, path, who);
        }
        return body;
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) {
        try {
            return http().send(request.build(), BoundedHttpClient.inMemory(MAX_RESPONSE_BYTES));
        } catch (IOException e) {
            throw ApiFailures.unreachable(who, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(base() + path))
                .timeout(responseTimeout)
                .headers(headers());
    }

    private String[] headers() {
        return who.token() == null
                ? new String[] {"Accept", "application/json"}
                : new String[] {"Accept", "application/json", "Authorization", "Bearer " + who.token()};
    }

    private static BodyPublisher body(JsonNode object) {
        return BodyPublishers.ofString(object.toString());
    }

    private StateMeshException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new StateMeshException(
                ClientErrors.UNREACHABLE,
                "Interrupted while talking to " + who.server() + ".",
                List.of(),
                List.of(),
                cause);
    }

    @Override
    public void close() {
        http.close();
    }
}
