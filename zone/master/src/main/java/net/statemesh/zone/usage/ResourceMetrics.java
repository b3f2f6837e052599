// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.node.NodeLife;
import org.jspecify.annotations.Nullable;

/**
 * Measures pods and nodes on demand; it polls no node by itself.
 *
 * @param summaries reads the kubelets' {@code /stats/summary}
 * @param traffic reads the byte counters of the network services
 * @param cachedPods all pods of the zone, or empty while the master has not read them
 */
public record ResourceMetrics(
        KubernetesClient client,
        NodeReader summaries,
        NodeReader traffic,
        Clock clock,
        Supplier<Optional<List<Pod>>> cachedPods) {
    private static final int MAX_CONCURRENT_READS = 64;
    private static final Comparator<ObjectNode> BY_NAME = Comparator.<ObjectNode, String>comparing(
                    object -> object.path("metadata").path("namespace").asText())
            .thenComparing(object -> object.path("metadata").path("name").asText());

    /** Without a cache. */
    public ResourceMetrics(KubernetesClient client, NodeReader summaries, NodeReader traffic, Clock clock) {
        this(client, summaries, traffic, clock, Optional::empty);
    }

    /**
     * Measures all pods of the zone. Listing them again from the API server would take longer than a request may in a
     * large zone.
     */
    public List<ObjectNode> allPods() {
        return ofPods(cachedPods
                .get()
                .orElseGet(() -> client.pods().inAnyNamespace().list().getItems()));
    }

    /** A null namespace means all namespaces. */
    List<ObjectNode> pods(@Nullable String namespace, ListOptions selection) {
        if (namespace == null
                && Stream.of(selection.getLabelSelector(), selection.getFieldSelector())
                        .allMatch(selector -> selector == null || selector.isEmpty())) {
            return allPods();
        }
        return ofPods((namespace == null
                        ? client.pods().inAnyNamespace()
                        : client.pods().inNamespace(namespace))
                .list(selection)
                .getItems());
    }

    /** Reads each node once. Admission guarantees that {@code status.hostIP} is the address of the pod's node. */
    private List<ObjectNode> ofPods(List<Pod> pods) {
        Map<String, List<Pod>> byNode = pods.stream()
                .filter(pod -> pod.getStatus().getHostIP() != null
                        && "Running".equals(pod.getStatus().getPhase()))
                .collect(Collectors.groupingBy(pod -> pod.getStatus().getHostIP()));
        return measure(byNode.entrySet(), node -> {
            CompletableFuture<JsonNode> summary = summaries.read(node.getKey());
            CompletableFuture<JsonNode> counters = traffic.read(node.getKey());
            return node.getValue().stream()
                    .flatMap(
                            pod -> MetricsObjects.ofPod(pod, summary.join(), counters.join(), clock.instant()).stream())
                    .toList();
        });
    }

    List<ObjectNode> nodes(ListOptions selection) {
        return measure(
                client.nodes().list(selection).getItems(),
                node -> NodeAgent.address(node)
                        .filter(_ -> NodeLife.of(node).reports())
                        .flatMap(address -> MetricsObjects.ofNode(
                                node, summaries.read(address.host()).join(), clock.instant()))
                        .stream()
                        .toList());
    }

    private static <T> List<ObjectNode> measure(Collection<T> objects, Function<T, List<ObjectNode>> one) {
        return objects.stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_READS, one))
                .flatMap(List::stream)
                .sorted(BY_NAME)
                .toList();
    }
}
