// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.FieldManagers;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodePause;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.TrustTier;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ServerSideApply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the chain for the elected node set, stores it in a ConfigMap, and publishes it to the controllers through
 * {@link Seats}. The last result stays in force while the chain is unavailable.
 */
public final class ElectionController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionController.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The chain node reads one tower for each node. */
    private static final Duration PAUSE_PER_NODE = Duration.ofMillis(10);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> settings;
    private final NodeSetSource source;
    private final Seats seats;
    private final Daemon daemon;
    private long emptyEpoch;

    /** Loads the stored node set into {@code seats} before it returns. */
    public ElectionController(
            KubernetesClient client,
            ZoneCache cache,
            Supplier<ZoneSettings> settings,
            NodeSetSource source,
            Seats seats) {
        this.client = client;
        this.cache = cache;
        this.settings = settings;
        this.source = source;
        this.seats = seats;
        if (!settings.get().chain().isEmpty()) {
            seats.replace(kept());
        }
        daemon = Daemon.start(
                "elections", Set.of(StateMeshException.class, KubernetesClientException.class), this::follow);
    }

    private NodeSet kept() {
        ConfigMap kept = client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.NODE_SET_CONFIG_MAP)
                .get();
        try {
            return kept == null ? NodeSet.NONE : NodeSet.from(kept);
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "the stored node set is malformed, so all nodes are used until the chain responds: {}",
                    e.getMessage());
            return NodeSet.NONE;
        }
    }

    private Duration follow() {
        ZoneSettings zone = settings.get();
        if (zone.chain().isEmpty()) {
            if (!seats.current().equals(NodeSet.NONE)) {
                adopt(NodeSet.NONE);
            }
            return PAUSE;
        }
        List<Node> nodes = cache.nodes().getIndexer().list();
        Set<String> vouched = nodes.stream()
                .filter(node -> TrustTier.of(node) == TrustTier.VOUCHED)
                .map(node -> node.getMetadata().getName())
                .collect(Collectors.toSet());
        Map<String, String> keys = nodes.stream()
                .map(Node::getMetadata)
                .collect(Collectors.toMap(
                        ObjectMeta::getName, node -> node.getLabels().getOrDefault(Labels.NODE_KEY, "")));
        Map<String, Instant> pauses = new HashMap<>();
        // Elsewhere, a node could write the condition itself.
        if (cache.isDedicatedCluster()) {
            for (Node node : nodes) {
                NodePause.excusedSince(node)
                        .ifPresent(since -> pauses.put(node.getMetadata().getName(), since));
            }
        }
        source.read(zone, keys, pauses, seats.current())
                .map(read -> VouchedSeats.protect(read, vouched, seats.current()))
                .ifPresent(this::consider);
        return PAUSE.plus(PAUSE_PER_NODE.multipliedBy(keys.size()));
    }

    /** Adopts a changed result, unless it is older or elects no node. */
    private void consider(NodeSet read) {
        if (seats.current().yieldsTo(read)) {
            adopt(read);
        } else if (read.elected() == 0 && read.epoch() != emptyEpoch) {
            emptyEpoch = read.epoch();
            LOG.warn("epoch={} has elected none of the zone's nodes, which are used as before", read.epoch());
        }
    }

    /** Stores the node set before any controller acts on it, so that the next leader does not revert it. */
    private void adopt(NodeSet next) {
        ConfigMap written = next.toConfigMap();
        client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.NODE_SET_CONFIG_MAP)
                .patch(ServerSideApply.as(FieldManagers.MASTER), written);
        seats.replace(next);
        LOG.info(
                "epoch={} elected={} of nodes={}",
                next.epoch(),
                next.elected(),
                next.seats().size());
    }

    @Override
    public void close() {
        daemon.close();
    }
}
