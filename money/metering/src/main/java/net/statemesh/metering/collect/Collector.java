// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.collect;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.metering.zone.MeteredNode;
import net.statemesh.metering.zone.Projection;
import net.statemesh.metering.zone.ZoneQueue;

/** Collects the zone's evidence, and asks each live node for its records whenever the master has finished a window. */
public final class Collector implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final int CONCURRENT_NODES = 32;

    private final Parts parts = new Parts();
    private final EvidenceStore store;
    private final ZoneQueue queue;
    private final NodeClient reader;
    private final Projection<Node, MeteredNode> nodes;
    private final Set<String> collected = new HashSet<>();
    private long observedUntil;
    private volatile long completeUntil;

    Collector(KubernetesClient client, EvidenceStore store, int nodePort) {
        this.store = store;
        queue = new ZoneQueue(client);
        reader = parts.keep(new NodeClient(nodePort));
        nodes = parts.keep(new Projection<>(client, Node.class, MeteredNode::of));
    }

    public static Collector start(KubernetesClient client, EvidenceStore store) {
        Collector collector = new Collector(client, store, NodeMeter.PORT);
        collector.parts.keep(Daemon.start(
                "usage-collector",
                Set.of(KubernetesClientException.class, StateMeshException.class),
                collector::collect));
        return collector;
    }

    /** The epoch second up to which the master's observations are stored and every live node has been asked; 0 at first. */
    public long completeUntil() {
        return completeUntil;
    }

    Duration collect() {
        if (nodes.isSynced()) {
            queue.drainTo(store::add);
            collectFromNodes();
            completeUntil = observedUntil;
        }
        // A new window is collected in the next turn, which gives the routers time to finish it too.
        long latest = queue.observedUntil();
        if (latest != observedUntil) {
            observedUntil = latest;
            collected.clear();
        }
        return INTERVAL;
    }

    private void collectFromNodes() {
        Map<MeteredNode, Long> due = new HashMap<>();
        nodes.byName().values().stream()
                .filter(node -> node.live() && !collected.contains(node.key()))
                .forEach(node -> due.put(node, store.lastSequence(node.key())));
        due.entrySet().stream()
                .gather(Gatherers.mapConcurrent(
                        CONCURRENT_NODES,
                        node -> Map.entry(node.getKey().key(), reader.read(node.getKey(), node.getValue()))))
                .forEach(response -> response.getValue().ifPresent(records -> {
                    records.forEach(store::add);
                    collected.add(response.getKey());
                }));
    }

    @Override
    public void close() {
        parts.close();
    }
}
