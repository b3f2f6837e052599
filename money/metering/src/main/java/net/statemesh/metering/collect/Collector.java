// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.collect;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.PriceListReader;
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

    /** A node may send one more page for each hour that the collector is behind. */
    private static final int BACKLOG_SECONDS_PER_PAGE = 3600;

    private static final int MAX_PAGES = 64;

    private final Parts parts = new Parts();
    private final EvidenceStore store;
    private final ZoneQueue queue;
    private final PriceListReader prices;
    private final NodeClient reader;
    private final Projection<Node, MeteredNode> nodes;
    private final Set<String> collected = new HashSet<>();
    private long observedUntil;
    private volatile long completeUntil;

    Collector(KubernetesClient client, EvidenceStore store, int nodePort) {
        this.store = store;
        queue = new ZoneQueue(client);
        prices = new PriceListReader(client);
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

    /**
     * The epoch second up to which the master's observations are stored and every live node has been asked, even if it
     * did not respond; 0 at first.
     */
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

    /**
     * Reads a backlog in several pages, because records left for a later window could miss their period's last
     * adjustment.
     */
    private void collectFromNodes() {
        List<MeteredNode> due = nodes.byName().values().stream()
                .filter(node -> node.live() && !collected.contains(node.key()))
                .toList();
        int pages = Math.clamp(1 + (observedUntil - completeUntil) / BACKLOG_SECONDS_PER_PAGE, 1, MAX_PAGES);
        for (int page = 1; page <= pages && !due.isEmpty(); page++) {
            due = collectPage(due);
        }
        due.forEach(node -> collected.add(node.key()));
    }

    /** Returns the nodes that may have further records. */
    private List<MeteredNode> collectPage(List<MeteredNode> due) {
        Optional<PriceList> terms = prices.read(observedUntil);
        List<MeteredNode> behind = new ArrayList<>();
        due.stream()
                .map(node -> Map.entry(node, store.lastSequence(node.key())))
                .gather(Gatherers.mapConcurrent(
                        CONCURRENT_NODES,
                        node -> Map.entry(node.getKey(), reader.read(node.getKey(), node.getValue(), terms))))
                .forEach(response -> response.getValue().ifPresent(records -> {
                    records.forEach(store::add);
                    if (records.isEmpty() || records.getLast().to() >= observedUntil) {
                        collected.add(response.getKey().key());
                    } else {
                        behind.add(response.getKey());
                    }
                }));
        return behind;
    }

    @Override
    public void close() {
        parts.close();
    }
}
