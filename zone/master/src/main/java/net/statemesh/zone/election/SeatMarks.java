// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.Seat;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.node.NodeMark;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/** Writes each node's election status to its Elected condition, and records an Event when it changes. */
public final class SeatMarks implements AutoCloseable {
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Seats seats;
    private final EventRecorder events;
    private final Clock clock;
    private final Workers<String> workers;

    public SeatMarks(KubernetesClient client, ZoneCache cache, Seats seats, EventRecorder events, Clock clock) {
        this.client = client;
        this.cache = cache;
        this.seats = seats;
        this.events = events;
        this.clock = clock;
        WorkQueue<String> queue = new WorkQueue<>();
        seats.listen(() -> cache.nodes().getIndexer().listKeys().forEach(queue::add));
        cache.nodes()
                .addEventHandler(
                        ChangeHandler.of(node -> queue.add(node.getMetadata().getName()), gone -> {}));
        workers = Workers.start("seats", 1, queue, this::reconcile);
    }

    private void reconcile(String name) {
        Node node = cache.nodes().getIndexer().getByKey(name);
        if (node == null) {
            return;
        }
        Seat seat = seats.of(node);
        if (seat.state() == Seat.State.NO_ELECTIONS
                && StatusConditions.of(node, ConditionTypes.ELECTED).isEmpty()) {
            return;
        }
        NodeMark mark = new NodeMark(
                ConditionTypes.ELECTED, status(seat.state()), seat.state().reason(), seat.why());
        if (mark.bringUpToDate(client, node, clock.instant())) {
            events.record(
                    node,
                    seat.state().takesWork() ? EventRecorder.NORMAL : EventRecorder.WARNING,
                    mark.reason(),
                    mark.message());
        }
    }

    private static String status(Seat.State state) {
        return switch (state) {
            case NO_ELECTIONS -> "Unknown";
            case ELECTED -> "True";
            case NOT_ELECTED, JAILED, NO_TOWER -> "False";
        };
    }

    @Override
    public void close() {
        workers.close();
    }
}
