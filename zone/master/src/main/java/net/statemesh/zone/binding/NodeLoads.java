// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.NodeMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.Quantities;
import net.statemesh.zone.cache.ZoneCache;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the load that nodes report of themselves from the resource metrics API. */
final class NodeLoads {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLoads.class);

    private NodeLoads() {}

    /** Returns no loads if the API is unavailable, so that an old report does not count against a node. */
    static Map<String, Double> read(KubernetesClient client, ZoneCache cache) {
        Map<String, Double> loads = new HashMap<>();
        try {
            for (NodeMetrics metrics : client.top().nodes().metrics().getItems()) {
                String name = metrics.getMetadata().getName();
                Node node = cache.nodes().getIndexer().getByKey(name);
                if (node != null && node.getStatus() != null) {
                    loads.put(
                            name,
                            load(
                                    metrics.getUsage(),
                                    Objects.requireNonNullElse(node.getStatus().getCapacity(), Map.of())));
                }
            }
        } catch (KubernetesClientException e) {
            LOG.debug("the load of the nodes could not be read", e);
        }
        return loads;
    }

    /** Returns the used share of the machine's CPU or memory, whichever is larger. */
    static double load(Map<String, Quantity> usage, Map<String, Quantity> capacity) {
        return Math.max(
                share(Quantities.cpuMillis(usage.get("cpu")), Quantities.cpuMillis(capacity.get("cpu"))),
                share(Quantities.bytes(usage.get("memory")), Quantities.bytes(capacity.get("memory"))));
    }

    private static double share(long used, long capacity) {
        return capacity <= 0 ? 0 : Math.clamp((double) used / capacity, 0, 1);
    }
}
