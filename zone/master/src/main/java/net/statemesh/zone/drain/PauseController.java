// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.node.NodePause;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.Seat;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.node.NodeMark;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/** Turns an operator's request for a pause into the node conditions Paused and PauseExcused, and ends both on time. */
public final class PauseController implements AutoCloseable {
    private static final Duration EXCUSE_INTERVAL = Duration.ofDays(7);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Function<Node, Seat> seats;
    private final InstantSource clock;
    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Workers<String> workers;

    public PauseController(KubernetesClient client, ZoneCache cache, Function<Node, Seat> seats, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.seats = seats;
        this.clock = clock;
        cache.onOperatorSettings(queue::add);
        cache.nodes().addEventHandler(ChangeHandler.of(node -> queue.add(Metadata.name(node)), _ -> {}));
        workers = Workers.start("pauses", 1, queue, this::reconcile);
    }

    /** Writes at most one condition. The change of the Node then queues it again. */
    private void reconcile(String name) {
        Node node = cache.nodes().getIndexer().getByKey(name);
        if (node == null) {
            return;
        }
        Instant now = clock.instant();
        OperatorSettings settings = cache.operatorSettings(name);
        Optional<Duration> left = settings.pauseLeft(now);
        next(node, wantsPause(node, settings, now), seats.apply(node), now)
                .ifPresent(mark -> mark.bringUpToDate(client, node, now));
        left.or(() -> untilNextExcuse(node, now))
                .filter(Duration::isPositive)
                .ifPresent(delay -> queue.addAfter(name, delay));
    }

    /** A machine that is off cannot replace a deleted Lease, so its pause lasts until it publishes again. */
    static boolean wantsPause(Node node, OperatorSettings settings, Instant now) {
        return settings.pauseLeft(now).isPresent() || (!settings.isConfirmed() && NodePause.isPaused(node));
    }

    /** Only an elected node is excused, so that a pause cannot lift an earlier sentence. */
    static Optional<NodeMark> next(Node node, boolean wantsPause, Seat seat, Instant now) {
        Optional<Duration> untilNext = untilNextExcuse(node, now);
        if (untilNext.isPresent() && !untilNext.get().isPositive()) {
            return mark(ConditionTypes.PAUSE_EXCUSED, false, "the next pause can be excused");
        }
        if (wantsPause == NodePause.isPaused(node)) {
            return Optional.empty();
        }
        if (wantsPause && untilNext.isEmpty() && seat.state() == Seat.State.ELECTED) {
            return mark(
                    ConditionTypes.PAUSE_EXCUSED,
                    true,
                    "no further pause is excused for " + EXCUSE_INTERVAL.toDays() + " days");
        }
        return mark(
                ConditionTypes.PAUSED,
                wantsPause,
                wantsPause ? "its operator has paused the node" : "the pause has ended");
    }

    private static Optional<Duration> untilNextExcuse(Node node, Instant now) {
        return NodePause.excusedSince(node).map(since -> EXCUSE_INTERVAL.minus(Duration.between(since, now)));
    }

    private static Optional<NodeMark> mark(String type, boolean holds, String message) {
        return Optional.of(new NodeMark(
                type,
                holds ? Condition.TRUE : Condition.FALSE,
                holds ? Reason.MAINTENANCE : Reason.MAINTENANCE_ENDED,
                message));
    }

    @Override
    public void close() {
        workers.close();
    }
}
