// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactPatch;
import net.statemesh.zone.install.ZoneManifests;
import net.statemesh.zone.plan.Conditions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads node Leases, bypassing the cache, and writes node conditions. */
public final class NodeStatusWriter {
    sealed interface Read {
        /** The request failed. */
        record Unreachable() implements Read {}

        /** The renewal time, or an empty string if there is none. */
        record Renewal(String time) implements Read {}
    }

    private static final Logger LOG = LoggerFactory.getLogger(NodeStatusWriter.class);

    private final KubernetesClient client;
    private final EventRecorder events;
    private final Clock clock;

    public NodeStatusWriter(KubernetesClient client, EventRecorder events, Clock clock) {
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    Read readLease(String node) {
        try {
            Lease lease = client.leases()
                    .inNamespace(ZoneManifests.NODE_LEASE_NAMESPACE)
                    .withName(node)
                    .get();
            return new Read.Renewal(lease == null ? "" : Objects.requireNonNullElse(renewal(lease), ""));
        } catch (KubernetesClientException e) {
            LOG.warn("lease of node={} cannot be read: {}", node, e.getMessage());
            return new Read.Unreachable();
        }
    }

    static @Nullable String renewal(Lease lease) {
        return lease.getSpec() == null || lease.getSpec().getRenewTime() == null
                ? null
                : lease.getSpec().getRenewTime().toString();
    }

    /** Revokes the verdict that the node is dead. */
    void markAnswering(Node node) {
        String message = LeaseMarks.RENEWS + ", but no heartbeats arrive: its state now depends only on its lease";
        tryToMark(
                node,
                EventRecorder.WARNING,
                List.of(new NodeMark(ConditionTypes.ALIVE, "Unknown", Reason.NODE_REPORTS, message)));
    }

    /** Writes the conditions and an Event for the last one. Failures are only logged, because the next tick retries. */
    void tryToMark(Node node, String eventType, List<NodeMark> marks) {
        try {
            mark(node, marks);
            events.record(
                    node, eventType, marks.getLast().reason(), marks.getLast().message());
        } catch (KubernetesClientException e) {
            LOG.warn("node={} cannot be marked {}: {}", node.getMetadata().getName(), marks, e.getMessage());
        }
    }

    /**
     * Sets the conditions in one patch. Throws KubernetesClientException if the node has changed or the request fails.
     */
    public void mark(Node node, List<NodeMark> marks) {
        String now = Conditions.timestamp(clock.instant());
        ExactPatch.status(
                client,
                node,
                Map.of(
                        "conditions",
                        marks.stream().map(mark -> mark.condition(now)).toList()));
        LOG.info("node={} marks={}", node.getMetadata().getName(), marks);
    }
}
