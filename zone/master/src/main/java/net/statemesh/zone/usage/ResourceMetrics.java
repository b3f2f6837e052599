// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.node.NodeLife;
import org.jspecify.annotations.Nullable;

/**
 * Measures pods and nodes on demand, so a zone in which nothing autoscales sends no requests to its nodes.
 *
 * @param summaries reads the kubelets' {@code /stats/summary}
 * @param traffic reads the byte counters of the network services
 */
public record ResourceMetrics(KubernetesClient client, NodeReader summaries, NodeReader traffic, Clock clock) {
    private static final int MAX_CONCURRENT_READS = 64;

    /** Admission guarantees that {@code status.hostIP} is the address of the pod's node. A null namespace means all namespaces. */
    List<ObjectNode> pods(@Nullable String namespace, ListOptions selection) {
        List<Pod> pods = (namespace == null
                        ? client.pods().inAnyNamespace()
                        : client.pods().inNamespace(namespace))
                .list(selection)
                .getItems();
        return measure(
                pods,
                pod -> Optional.ofNullable(pod.getStatus().getHostIP())
                        .filter(_ -> "Running".equals(pod.getStatus().getPhase()))
                        .flatMap(address -> summaries
                                .read(address)
                                .thenCombine(
                                        traffic.read(address),
                                        (summary, counters) ->
                                                MetricsObjects.ofPod(pod, summary, counters, clock.instant()))
                                .join()));
    }

    List<ObjectNode> nodes(ListOptions selection) {
        return measure(
                client.nodes().list(selection).getItems(),
                node -> NodeAgent.address(node)
                        .filter(_ -> NodeLife.of(node).reports())
                        .flatMap(address -> MetricsObjects.ofNode(
                                node, summaries.read(address.host()).join(), clock.instant())));
    }

    private static <T> List<ObjectNode> measure(List<T> objects, Function<T, Optional<ObjectNode>> one) {
        return objects.stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_READS, one))
                .flatMap(Optional::stream)
                .toList();
    }
}
