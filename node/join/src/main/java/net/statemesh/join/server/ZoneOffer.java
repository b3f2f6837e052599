// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.Labels;
import net.statemesh.api.Quantities;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceList;
import net.statemesh.join.grant.Applications;
import net.statemesh.join.protocol.Messages;

/** Reads what an open zone tells applicants. Thread-safe. */
final class ZoneOffer {
    /** Anyone can ask for the utilization, and it takes a list of all pods. */
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    private static final long PODS_PER_PAGE = 200;

    private final KubernetesClient client;
    private Messages.Utilization utilization = new Messages.Utilization(0, 0, 0, 0);
    private Instant measured = Instant.EPOCH;

    ZoneOffer(KubernetesClient client) {
        this.client = client;
    }

    /** Throws in a zone that was never opened. */
    OpenTerms terms() {
        return OpenTerms.of(client.configMaps()
                        .inNamespace(SystemNames.NAMESPACE)
                        .withName(SystemNames.ZONE_CONFIG_MAP)
                        .get())
                .orElseThrow(Applications::closed);
    }

    /** Only a zone with billing permits reading the price list. */
    Map<String, String> prices() {
        try {
            ConfigMap list = client.configMaps()
                    .inNamespace(PriceList.NAMESPACE)
                    .withName(PriceList.NAME)
                    .get();
            return list == null ? Map.of() : list.getData();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Map.of();
        }
    }

    synchronized Messages.Utilization utilization(Instant now) {
        if (Duration.between(measured, now).abs().compareTo(MAX_AGE) >= 0) {
            List<Node> nodes = client.nodes().list().getItems();
            List<Node> unvouched = nodes.stream()
                    .filter(node -> TrustTier.of(node) != TrustTier.VOUCHED)
                    .toList();
            Map<String, Long> reserved = reservedMillisByNode();
            utilization = new Messages.Utilization(
                    share(nodes, reserved), share(unvouched, reserved), nodes.size(), unvouched.size());
            measured = now;
        }
        return utilization;
    }

    private Map<String, Long> reservedMillisByNode() {
        Map<String, Long> reserved = new HashMap<>();
        ListOptionsBuilder options = new ListOptionsBuilder().withLimit(PODS_PER_PAGE);
        do {
            PodList page =
                    client.pods().inAnyNamespace().withLabel(Labels.PROJECT).list(options.build());
            page.getItems().stream()
                    .filter(pod -> pod.getSpec().getNodeName() != null && !StatusConditions.isFinished(pod))
                    .forEach(pod -> reserved.merge(pod.getSpec().getNodeName(), cpuMillis(pod), Long::sum));
            options.withContinue(page.getMetadata().getContinue());
        } while (!Objects.toString(options.getContinue(), "").isEmpty());
        return reserved;
    }

    private static long cpuMillis(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> container.getResources() != null)
                .mapToLong(container -> Quantities.cpuMillis(
                        container.getResources().getRequests().get("cpu")))
                .sum();
    }

    private static double share(List<Node> nodes, Map<String, Long> reserved) {
        long allocatable = nodes.stream()
                .filter(node -> node.getStatus() != null)
                .mapToLong(node ->
                        Quantities.cpuMillis(node.getStatus().getAllocatable().get("cpu")))
                .sum();
        long used = nodes.stream()
                .mapToLong(node -> reserved.getOrDefault(node.getMetadata().getName(), 0L))
                .sum();
        return allocatable <= 0 ? 0 : Math.min(1, (double) used / allocatable);
    }
}
