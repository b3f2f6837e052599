// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts a kubelet's summary into objects of the metrics API. It copies only numbers, so a node cannot make a list
 * unreadable. Pure.
 */
final class MetricsObjects {
    static final String GROUP = "metrics.k8s.io";
    static final String VERSION = "v1beta1";
    static final String API_VERSION = GROUP + "/" + VERSION;

    private static final String CPU = "/cpu/usageNanoCores";
    private static final String MEMORY = "/memory/workingSetBytes";

    /** The kubelet's housekeeping interval. */
    private static final String WINDOW = "10s";

    private MetricsObjects() {}

    static Optional<ObjectNode> ofNode(Node node, JsonNode summary, Instant now) {
        return usage(summary.path("node")).map(usage -> header(node, now).set("usage", usage));
    }

    /** Both documents must come from the pod's own node. Returns empty until a container has been measured. */
    static Optional<ObjectNode> ofPod(Pod pod, JsonNode summary, JsonNode traffic, Instant now) {
        String uid = pod.getMetadata().getUid();
        JsonNode measured = find(summary.path("pods"), "/podRef/uid", uid).path("containers");
        ObjectNode metrics = header(pod, now);
        ArrayNode containers = metrics.putArray("containers");
        Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .map(Container::getName)
                .forEach(name -> usage(find(measured, "/name", name))
                        .ifPresent(usage ->
                                containers.addObject().put("name", name).set("usage", usage)));
        if (traffic.has(uid)) {
            addNetwork(metrics.putObject("network"), traffic.path(uid));
        }
        return containers.isEmpty() ? Optional.empty() : Optional.of(metrics);
    }

    /** This field is StateMesh's extension of the API. */
    private static void addNetwork(ObjectNode network, JsonNode counters) {
        long allSent = 0;
        long allReceived = 0;
        for (String peer : List.of("project", "zone", "internet", "region")) {
            long sent = amount(counters.path(peer), "/sent");
            long received = amount(counters.path(peer), "/received");
            network.withObject("/traffic/" + peer).put("sent", sent).put("received", received);
            allSent += sent;
            allReceived += received;
        }
        network.put("txBytes", allSent).put("rxBytes", allReceived);
    }

    private static ObjectNode header(HasMetadata object, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode metrics = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", API_VERSION)
                .put("kind", object.getKind() + "Metrics")
                .put("timestamp", time)
                .put("window", WINDOW);
        ObjectNode metadata = metrics.putObject("metadata")
                .put("name", object.getMetadata().getName())
                .put("creationTimestamp", time);
        Optional.ofNullable(object.getMetadata().getNamespace())
                .ifPresent(namespace -> metadata.put("namespace", namespace));
        object.getMetadata().getLabels().forEach(metadata.putObject("labels")::put);
        return metrics;
    }

    /** A missing measurement is not zero, which would make an autoscaler remove replicas. */
    private static Optional<ObjectNode> usage(JsonNode measured) {
        return measured.at(CPU).isNumber() && measured.at(MEMORY).isNumber()
                ? Optional.of(JsonNodeFactory.instance
                        .objectNode()
                        .put("cpu", amount(measured, CPU) + "n")
                        .put("memory", (amount(measured, MEMORY) >> 10) + "Ki"))
                : Optional.empty();
    }

    private static long amount(JsonNode parent, String pointer) {
        return Math.max(0, parent.at(pointer).asLong());
    }

    private static JsonNode find(JsonNode list, String pointer, String value) {
        return list.valueStream()
                .filter(each -> each.at(pointer).asText().equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
