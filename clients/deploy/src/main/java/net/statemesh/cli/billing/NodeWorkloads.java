// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.machine.Json;

/**
 * What runs on a node, for its operator. It leaves out commands and variables.
 *
 * @param hourlyMicros what the pods earn at the node's current prices, after the zone's fee
 */
public record NodeWorkloads(String node, List<Entry> pods, long hourlyMicros) {
    /** A pod with the resources that it is charged for. */
    public record Entry(
            String project,
            String name,
            String phase,
            List<String> images,
            long cpuMillis,
            long memoryMib,
            long hourlyMicros) {}

    /** Needs the permission to list the node and its pods. */
    public static NodeWorkloads read(ApiClient api, String name) {
        Optional<JsonNode> stored = ClientErrors.unlessForbidden(
                () -> api.findPath("/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + PriceList.NAME),
                Optional.empty());
        JsonNode node =
                api.list(ApiPaths.nodes() + "?fieldSelector=" + ApiPaths.encode("metadata.name=" + name)).stream()
                        .findFirst()
                        .orElseThrow(() ->
                                new StateMeshException(ClientErrors.NOT_FOUND, "The zone has no node '" + name + "'."));
        return of(node, api.list(ApiPaths.podsOn(name)), stored.map(map -> PriceList.of(texts(map.path("data")))));
    }

    static NodeWorkloads of(JsonNode node, List<JsonNode> pods, Optional<PriceList> prices) {
        List<Entry> entries = pods.stream()
                .map(pod -> Json.tolerant().convertValue(pod, Pod.class))
                .filter(pod -> !StatusConditions.isFinished(pod))
                .map(pod -> entry(node, pod, prices))
                .sorted(Comparator.comparing(Entry::project).thenComparing(Entry::name))
                .toList();
        return new NodeWorkloads(
                node.at("/metadata/name").asText(),
                entries,
                entries.stream().mapToLong(Entry::hourlyMicros).sum());
    }

    private static Entry entry(JsonNode node, Pod pod, Optional<PriceList> prices) {
        String project = pod.getMetadata().getNamespace();
        String phase =
                Optional.ofNullable(pod.getStatus()).map(PodStatus::getPhase).orElse("Pending");
        boolean pays = phase.equals("Running")
                && NodeStanding.serves(Json.tolerant().convertValue(node, Node.class))
                && !project.matches("(kube|statemesh)-.*")
                && !project.equals(
                        node.at("/metadata/labels").path(Labels.NODE_PROJECT).asText());
        Reservation size = Reservation.of(pod);
        Prices offer = Prices.offeredBy(texts(node.at("/metadata/annotations")));
        TrustTier tier = TrustTier.ofNodeLabels(texts(node.at("/metadata/labels")));
        long micros = prices.filter(_ -> pays)
                .map(list -> list.pricesOf(tier, offer).hourlyMicros(size)
                        * (PriceList.BASIS_POINTS - list.feeBasisPoints())
                        / PriceList.BASIS_POINTS)
                .orElse(0L);
        // A customer chooses this text, and it reaches the operator's terminal.
        List<String> images = Stream.concat(
                        pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .map(container -> String.valueOf(container.getImage()).replaceAll("[^!-~]", "?"))
                .distinct()
                .toList();
        return new Entry(
                project, pod.getMetadata().getName(), phase, images, size.cpuMillis(), size.memoryMib(), micros);
    }

    private static Map<String, String> texts(JsonNode object) {
        return object.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().asText()));
    }
}
