// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.request.Verb;
import net.statemesh.kube.embedded.selector.FieldSelector;
import net.statemesh.kube.embedded.selector.LabelSelector;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/** Serves {@code metrics.k8s.io}, the current usage of nodes and pods, in place of metrics-server. */
public final class ResourceUsage implements ResourceService.Subresource {
    /** A kubelet's minimum measurement window, as a {@code metav1.Duration}. */
    private static final String WINDOW = "1s";

    private static final int BYTES_PER_KIB = 1024;

    private final ObjectStore store;
    private final Summaries summaries;
    private final InstantSource clock;

    public ResourceUsage(ObjectStore store, KubeletConnector connector, InstantSource clock) {
        this.store = store;
        this.summaries = new Summaries(store, connector, clock);
        this.clock = clock;
    }

    @Override
    public void serve(ResourceCall call) {
        if (call.verb() == Verb.WATCH) {
            throw ApiException.methodNotAllowed(List.of("GET", "HEAD"));
        }
        List<ObjectNode> found = call.type().plural().equals("nodes") ? nodes(call) : pods(call);
        if (!call.path().name().isEmpty()) {
            if (found.isEmpty()) {
                throw call.notFound(call.path().name());
            }
            call.exchange().json(200, found.getFirst());
            return;
        }
        ObjectNode list = Json.object()
                .put("kind", call.type().kind() + "List")
                .put("apiVersion", call.type().apiVersion());
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        found.forEach(items::add);
        call.exchange().json(200, list);
    }

    private List<ObjectNode> nodes(ResourceCall call) {
        List<StoredObject> nodes = selected(call, store.list("nodes", "").objects());
        return ask(call, nodes).stream()
                .map(summary -> summary.path("node"))
                .flatMap(node -> metrics(
                        call, new ObjectKey("nodes", "", node.path("nodeName").asText()), node)
                        .map(metrics -> metrics.set("usage", usage(node)))
                        .stream())
                .map(ObjectNode.class::cast)
                .toList();
    }

    private List<ObjectNode> pods(ResourceCall call) {
        List<StoredObject> pods =
                selected(call, store.list("pods", call.namespace()).objects());
        Set<String> wanted = new HashSet<>();
        Set<String> hosts = new HashSet<>();
        for (StoredObject pod : pods) {
            wanted.add(Meta.uid(pod.tree()));
            hosts.add(Json.text(pod.tree(), "spec", "nodeName"));
        }
        List<StoredObject> nodes = store.list("nodes", "").objects().stream()
                .filter(node -> hosts.contains(node.key().name()))
                .toList();
        return ask(call, nodes).stream()
                .flatMap(summary -> summary.path("pods").valueStream())
                .filter(pod -> wanted.contains(Json.text(pod, "podRef", "uid")))
                .flatMap(pod -> pod(call, pod).stream())
                .toList();
    }

    private Optional<ObjectNode> pod(ResourceCall call, JsonNode pod) {
        JsonNode reference = pod.path("podRef");
        ObjectKey key = new ObjectKey(
                "pods",
                reference.path("namespace").asText(),
                reference.path("name").asText());
        return metrics(call, key, pod).map(metrics -> {
            if (pod.hasNonNull("network")) {
                metrics.set("network", pod.get("network")); // metrics-server omits this field.
            }
            ArrayNode containers = metrics.putArray("containers");
            for (JsonNode container : pod.path("containers")) {
                containers
                        .addObject()
                        .put("name", container.path("name").asText())
                        .set("usage", usage(container));
            }
            return metrics;
        });
    }

    private List<JsonNode> ask(ResourceCall call, List<StoredObject> nodes) {
        return summaries.of(nodes, call.exchange().channel().eventLoop());
    }

    private static List<StoredObject> selected(ResourceCall call, List<StoredObject> objects) {
        LabelSelector labels = LabelSelector.parse(call.http().parameter("labelSelector"));
        FieldSelector fields = FieldSelector.parse(call.http().parameter("fieldSelector"), call.type());
        String name = call.path().name();
        Predicate<StoredObject> named =
                object -> name.isEmpty() || name.equals(object.key().name());
        return objects.stream()
                .filter(named)
                .filter(object -> labels.matches(object.tree()) && fields.matches(object.tree()))
                .toList();
    }

    /** Returns a metrics object without the usage, or empty if the object was deleted. */
    private Optional<ObjectNode> metrics(ResourceCall call, ObjectKey of, JsonNode measured) {
        StoredObject object = store.get(of);
        if (object == null) {
            return Optional.empty();
        }
        ObjectNode metrics = Json.object()
                .put("kind", call.type().kind())
                .put("apiVersion", call.type().apiVersion());
        ObjectNode metadata = metrics.putObject("metadata").put("name", of.name());
        if (!of.namespace().isEmpty()) {
            metadata.put("namespace", of.namespace());
        }
        metadata.put("creationTimestamp", Meta.time(clock.instant()));
        if (!Meta.labels(object.tree()).isEmpty()) {
            metadata.set("labels", Meta.labels(object.tree()));
        }
        String time = Json.text(measured, "cpu", "time");
        metrics.put("timestamp", time.isEmpty() ? Meta.time(clock.instant()) : Meta.time(instant(time)));
        return Optional.of(metrics.put("window", WINDOW));
    }

    private static Instant instant(String time) {
        return OffsetDateTime.parse(time).toInstant();
    }

    private static ObjectNode usage(JsonNode measured) {
        return Json.object()
                .put("cpu", measured.at("/cpu/usageNanoCores").asLong(0) + "n")
                .put("memory", measured.at("/memory/workingSetBytes").asLong(0) / BYTES_PER_KIB + "Ki");
    }
}
