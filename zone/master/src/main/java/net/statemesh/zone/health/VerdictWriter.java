// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.health;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.health.master.Standing;
import net.statemesh.health.master.Verdict;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.node.NodeMark;
import net.statemesh.zone.node.NodeStatusWriter;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/**
 * Writes each node's latest verdict as the condition {@link ConditionTypes#ALIVE} and as an Event.
 *
 * <p>On nodes with StateMesh's agent it also sets {@code Ready}, which nothing else would reset for a dead agent. On
 * other nodes it leaves {@code Ready} alone: Kubernetes would overwrite it, and removes a dead node's pods from
 * Services only if it has detected the failure itself.
 */
final class VerdictWriter implements AutoCloseable {
    /** Half of the zone may fail at once, and sequential writes would take too long. */
    private static final int WORKERS = 8;

    private final ZoneCache cache;
    private final NodeStatusWriter writer;
    private final EventRecorder events;
    private final IntFunction<String> names;
    private final Map<String, Verdict> latest = new ConcurrentHashMap<>();
    /** The agent's last Ready condition, for each node on which the master has overwritten it. */
    private final Map<String, NodeMark> said = new ConcurrentHashMap<>();

    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Workers<String> workers;

    VerdictWriter(ZoneCache cache, NodeStatusWriter writer, EventRecorder events, IntFunction<String> names) {
        this.cache = cache;
        this.writer = writer;
        this.events = events;
        this.names = names;
        this.workers = Workers.start("verdicts", WORKERS, queue, this::write);
    }

    void judged(String node, Verdict verdict) {
        latest.put(node, verdict);
        queue.add(node);
    }

    void forget(String node) {
        latest.remove(node);
        said.remove(node);
    }

    private void write(String name) {
        Verdict verdict = latest.get(name);
        Node node = cache.nodes().getIndexer().getByKey(name);
        if (verdict == null || node == null) {
            return;
        }
        if (verdict.standing() == Standing.ALIVE) {
            returned(node, name, verdict.before());
        } else {
            NodeMark mark = Verdicts.mark(verdict, names);
            StatusConditions.of(node, StatusConditions.READY)
                    .filter(condition -> Verdicts.standing(condition) == Standing.ALIVE)
                    .ifPresent(condition -> said.put(name, Verdicts.said(condition)));
            writer.mark(node, marks(node, mark, mark.as(StatusConditions.READY)));
            events.record(node, EventRecorder.WARNING, mark.reason(), mark.message());
        }
    }

    /** Restores Ready, because an agent that was only cut off from the master would not write it again. */
    private void returned(Node node, String name, Standing before) {
        NodeMark back = said.get(name);
        Standing told = standing(node);
        boolean marked = back != null || (told != Standing.ALIVE && told != Standing.NEW);
        if (marked) {
            NodeMark ready = back == null ? Verdicts.RETURNED.as(StatusConditions.READY) : back;
            writer.mark(node, marks(node, Verdicts.RETURNED, ready));
            said.remove(name);
        } else if (told == Standing.NEW) {
            // This shows users that the node is covered by fast failure detection.
            writer.mark(node, List.of(Verdicts.HEARD));
        }
        if (marked || before != Standing.NEW) {
            events.record(node, EventRecorder.NORMAL, Reason.NODE_RETURNED, Verdicts.RETURNED.message());
        }
    }

    private static List<NodeMark> marks(Node node, NodeMark alive, NodeMark ready) {
        return NodeAgent.runs(node) ? List.of(alive, ready) : List.of(alive);
    }

    /** Returns the last written verdict, or NEW if there is none, for example on a node without a member. */
    static Standing standing(Node node) {
        return StatusConditions.of(node, ConditionTypes.ALIVE)
                .map(Verdicts::standing)
                .orElse(Standing.NEW);
    }

    @Override
    public void close() {
        workers.close();
    }
}
