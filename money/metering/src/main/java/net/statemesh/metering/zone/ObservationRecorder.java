// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.price.Prices;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;

/** Turns the master's samples into priced observations. Pure. */
public final class ObservationRecorder {
    /** Bounds memory while the queue is full. Further allocations are not charged. */
    private static final int MAX_OBSERVATIONS = 500_000;

    private final Map<String, Observation> open = new HashMap<>();
    private final List<Observation> closed = new ArrayList<>();
    private final Map<String, PriceHistory> offers;
    private PriceHistory cap;
    private long sampledAt;

    /** Starts in a zone that has not been metered before. */
    public ObservationRecorder(long now) {
        this(new Checkpoint(now, PriceHistory.NONE, Map.of()));
    }

    ObservationRecorder(Checkpoint checkpoint) {
        sampledAt = checkpoint.observedUntil();
        cap = checkpoint.cap();
        offers = new HashMap<>(checkpoint.offers());
    }

    /**
     * Observes the time since the previous sample. That includes an outage of the masters, of which only the seconds that nodes claim are charged.
     *
     * @param deployed the creation time of each application, by {@code PROJECT/NAME}
     */
    public void sample(
            long now,
            Prices currentCap,
            Map<String, MeteredNode> nodes,
            Map<String, Long> deployed,
            Stream<Billable> billables) {
        cap = cap.with(now, currentCap);
        offers.keySet().retainAll(nodes.keySet());
        nodes.forEach((name, node) ->
                offers.put(name, offers.getOrDefault(name, PriceHistory.NONE).with(now, node.offer())));
        billables.forEach(each -> {
            MeteredNode node = nodes.get(each.node());
            long from = Math.max(sampledAt, each.created());
            long to = Math.min(now, each.deadline());
            if (node != null && node.live() && from < to) {
                Prices ceiling =
                        cap.lowestSince(deployed.getOrDefault(each.project() + "/" + each.workload(), each.created()));
                Prices offer =
                        offers.getOrDefault(each.node(), PriceHistory.NONE).lowestSince(each.created());
                Prices prices = node.ownProject().equals(each.project()) ? Prices.NONE : ceiling.min(offer);
                extend(
                        new Allocation(
                                each.id(),
                                each.project(),
                                each.workload(),
                                each.pod(),
                                each.node(),
                                node.key(),
                                each.size(),
                                prices),
                        from,
                        to);
            }
        });
        sampledAt = now;
    }

    /** Passes the observations to {@code queue}, and forgets them once it has accepted all of them. */
    public void flush(Consumer<Evidence> queue) {
        ZoneQueue.batches(
                        Evidence.MASTER,
                        sampledAt,
                        Stream.concat(closed.stream(), open.values().stream()).toList())
                .forEach(queue);
        closed.clear();
        open.clear();
    }

    Checkpoint checkpoint() {
        Map<String, PriceHistory> made = new HashMap<>(offers);
        made.values().removeIf(PriceHistory.NONE::equals);
        return new Checkpoint(sampledAt, cap, made);
    }

    private void extend(Allocation allocation, long from, long to) {
        Observation last = open.get(allocation.id());
        if (last != null && last.to() == from && last.allocation().equals(allocation)) {
            open.put(allocation.id(), new Observation(last.allocation(), last.from(), to));
        } else if (open.size() + closed.size() < MAX_OBSERVATIONS) {
            Optional.ofNullable(last).ifPresent(closed::add);
            open.put(allocation.id(), new Observation(allocation, from, to));
        }
    }
}
