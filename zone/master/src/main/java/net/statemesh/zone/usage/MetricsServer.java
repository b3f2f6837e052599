// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.daemon.SmallHttpServer.Response;

/** Serves {@code metrics.k8s.io} to the API server, which authorizes each request before it forwards it. */
public final class MetricsServer implements AutoCloseable {
    private static final String ROOT = "/apis/" + MetricsObjects.API_VERSION;
    private static final Pattern RESOURCE = Pattern.compile(Pattern.quote(ROOT)
            + "(?:/nodes|(?:/namespaces/(?<namespace>[-a-z0-9]+))?/(?<pods>pods))(?:/(?<name>[-a-z0-9.]+))?");

    private final ResourceMetrics metrics;
    private final SmallHttpServer server;

    /**
     * @param tls must trust only the CA of the API server's front proxy certificate, because every client may read
     *     all metrics
     */
    public MetricsServer(InetSocketAddress address, SSLContext tls, ResourceMetrics metrics) throws IOException {
        this.metrics = metrics;
        server =
                SmallHttpServer.at(address).tls(tls, ClientCertificate.REQUIRED).start(Map.of("/", this::serve));
    }

    private Response serve(HttpExchange exchange) {
        ObjectNode response = respond(exchange.getRequestMethod(), exchange.getRequestURI());
        return Response.json(response.path("code").asInt(200), response.toString());
    }

    private ObjectNode respond(String method, URI uri) {
        if (!method.equals("GET") || List.of("true", "1").contains(parameter(uri, "watch"))) {
            return failure(405, "MethodNotAllowed", "resource metrics support only get and list");
        }
        if (uri.getPath().equals(ROOT)) {
            return discovery();
        }
        Matcher path = RESOURCE.matcher(uri.getPath());
        try {
            return path.matches()
                    ? read(path, uri)
                    : failure(404, "NotFound", "the server could not find the requested resource");
        } catch (KubernetesClientException e) {
            return e.getCode() == 400 && e.getStatus() != null
                    ? failure(400, "BadRequest", e.getStatus().getMessage())
                    : failure(503, "ServiceUnavailable", "the master cannot list the objects to measure");
        }
    }

    private ObjectNode read(Matcher path, URI uri) {
        String name = path.group("name");
        boolean isPods = path.group("pods") != null;
        ListOptions selection = new ListOptionsBuilder()
                .withResourceVersion("0")
                .withLabelSelector(parameter(uri, "labelSelector"))
                .withFieldSelector(name == null ? parameter(uri, "fieldSelector") : "metadata.name=" + name)
                .build();
        List<ObjectNode> items = isPods ? metrics.pods(path.group("namespace"), selection) : metrics.nodes(selection);
        if (name != null) {
            return items.isEmpty() ? failure(404, "NotFound", "there are no metrics for " + name) : items.getFirst();
        }
        ObjectNode list = object(MetricsObjects.API_VERSION, isPods ? "PodMetricsList" : "NodeMetricsList");
        list.putObject("metadata");
        list.putArray("items").addAll(items);
        return list;
    }

    private static String parameter(URI uri, String name) {
        return Stream.of(Objects.toString(uri.getRawQuery(), "").split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    private static ObjectNode discovery() {
        ObjectNode list = object("v1", "APIResourceList").put("groupVersion", MetricsObjects.API_VERSION);
        for (String kind : List.of("Node", "Pod")) {
            list.withArray("/resources")
                    .addObject()
                    .put("name", kind.toLowerCase(Locale.ROOT) + "s")
                    .put("singularName", "")
                    .put("kind", kind + "Metrics")
                    .put("namespaced", kind.equals("Pod"))
                    .putArray("verbs")
                    .add("get")
                    .add("list");
        }
        return list;
    }

    private static ObjectNode failure(int code, String reason, String message) {
        return object("v1", "Status")
                .put("status", "Failure")
                .put("code", code)
                .put("reason", reason)
                .put("message", message);
    }

    private static ObjectNode object(String apiVersion, String kind) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", apiVersion)
                .put("kind", kind);
    }

    @Override
    public void close() {
        server.close();
    }
}
