// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.output.Sizes;
import net.statemesh.machine.Json;

/**
 * The resource usage and limits of a replica, summed over its containers.
 *
 * @param cpuLimitMillis 0 if unlimited
 * @param memoryLimitBytes 0 if unlimited
 * @param network the bytes sent and received since it started; missing if its node does not count them
 */
record ReplicaUsage(
        String replica,
        long cpuMillis,
        long cpuLimitMillis,
        long memoryBytes,
        long memoryLimitBytes,
        JsonNode network) {

    /** Returns the measured replicas, sorted by name. Throws if the cluster has no metrics API. */
    static List<ReplicaUsage> of(Applications applications, ApplicationView application) {
        ApiClient api = applications.api();
        Map<String, JsonNode> pods = new HashMap<>();
        api.list(ApiPaths.replicas(applications.project(), application.name()))
                .forEach(pod -> pods.put(pod.at("/metadata/name").asText(), pod));
        List<ReplicaUsage> usage = new ArrayList<>();
        for (JsonNode measured : measured(applications, application)) {
            JsonNode pod = pods.get(measured.at("/metadata/name").asText());
            if (pod != null) {
                usage.add(of(measured, pod));
            }
        }
        usage.sort(Comparator.comparing(ReplicaUsage::replica));
        return usage;
    }

    /** Returns an empty list if the metrics are unavailable or forbidden. */
    static List<ReplicaUsage> ifKnown(Applications applications, ApplicationView application) {
        try {
            return of(applications, application);
        } catch (StateMeshException e) {
            return List.of();
        }
    }

    private static List<JsonNode> measured(Applications applications, ApplicationView application) {
        try {
            return applications.api().list(ApiPaths.replicaUsage(applications.project(), application.name()));
        } catch (StateMeshException e) {
            if (!e.code().equals(ClientErrors.NOT_FOUND) && !e.code().equals(ClientErrors.SERVER)) {
                throw e;
            }
            throw new StateMeshException(
                    ClientErrors.NO_METRICS,
                    "Resource usage is not available: the API server has no resource metrics (metrics.k8s.io).",
                    e.code().equals(ClientErrors.NOT_FOUND) ? List.of() : List.of(e.sentence()),
                    List.of("on an existing cluster, install metrics-server"),
                    e);
        }
    }

    static ReplicaUsage of(JsonNode measured, JsonNode pod) {
        JsonNode used = measured.path("containers");
        JsonNode containers = pod.at("/spec/containers");
        return new ReplicaUsage(
                measured.at("/metadata/name").asText(),
                sum(used, "/usage/cpu", Quantities::cpuMillis),
                limit(containers, "/resources/limits/cpu", Quantities::cpuMillis),
                sum(used, "/usage/memory", Quantities::bytes),
                limit(containers, "/resources/limits/memory", Quantities::bytes),
                measured.path("network"));
    }

    private static long sum(JsonNode containers, String path, ToLongFunction<Quantity> amount) {
        long sum = 0;
        for (JsonNode container : containers) {
            sum += amount.applyAsLong(new Quantity(container.at(path).asText("0")));
        }
        return sum;
    }

    /** Sums the limits. One unlimited container makes the replica unlimited. */
    private static long limit(JsonNode containers, String path, ToLongFunction<Quantity> amount) {
        for (JsonNode container : containers) {
            if (container.at(path).isMissingNode()) {
                return 0;
            }
        }
        return sum(containers, path, amount);
    }

    /** Returns a text such as {@code 3m CPU, memory 24 MiB, sent 1.2 MiB, received 80 KiB}. */
    static String sum(List<ReplicaUsage> all) {
        String computing = all.stream().mapToLong(ReplicaUsage::cpuMillis).sum() + "m CPU, memory "
                + Sizes.binary(all.stream().mapToLong(ReplicaUsage::memoryBytes).sum());
        return all.stream().allMatch(replica -> replica.network.isMissingNode())
                ? computing
                : computing + ", sent " + Sizes.binary(bytes(all, "txBytes")) + ", received "
                        + Sizes.binary(bytes(all, "rxBytes"));
    }

    private static long bytes(List<ReplicaUsage> all, String which) {
        return all.stream()
                .mapToLong(replica -> replica.network.path(which).asLong())
                .sum();
    }

    String sent() {
        return network.isMissingNode()
                ? "-"
                : Sizes.binary(network.path("txBytes").asLong());
    }

    String received() {
        return network.isMissingNode()
                ? "-"
                : Sizes.binary(network.path("rxBytes").asLong());
    }

    String cpu() {
        return cpuMillis + "m" + (cpuLimitMillis == 0 ? "" : " of " + cpuLimitMillis + "m");
    }

    String memory() {
        return Sizes.binary(memoryBytes) + (memoryLimitBytes == 0 ? "" : " of " + Sizes.binary(memoryLimitBytes));
    }

    ObjectNode document() {
        ObjectNode document = Json.object()
                .put("replica", replica)
                .put("cpuMillis", cpuMillis)
                .put("cpuLimitMillis", cpuLimitMillis)
                .put("memoryBytes", memoryBytes)
                .put("memoryLimitBytes", memoryLimitBytes);
        if (!network.isMissingNode()) {
            // The bytes are broken down by the kind of peer.
            document.set("networkBytes", network.path("traffic"));
        }
        return document;
    }
}
