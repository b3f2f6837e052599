// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.price.Prices;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;

/** Turns the master's samples into priced observations. Not thread-safe. */
public final class ObservationRecorder {
    /** Bounds memory while the queue is full. Further allocations are not charged. */
    private static final int MAX_OBSERVATIONS = 500_000;

    private final Map<String, Observation> open = new HashMap<>();
    private final List<Observation> closed = new ArrayList<>();
    private final Map<String, PriceHistory> offers;
    private final ReplicaPrices replicas;
    private final long limitsFrom;
    private PriceHistory cap;
    private long sampledAt;

    /** Starts in a zone that has not been metered before. */
    public ObservationRecorder(long now) {
        this(new Checkpoint(now, PriceHistory.NONE, Map.of(), List.of()), 0);
    }

    /** @param limitsFrom pods that were created before this second pay for their requests */
    ObservationRecorder(Checkpoint checkpoint, long limitsFrom) {
        sampledAt = checkpoint.observedUntil();
        this.limitsFrom = limitsFrom;
        cap = checkpoint.cap();
        offers = new HashMap<>(checkpoint.offers());
        replicas = new ReplicaPrices(checkpoint.replicas());
    }

    /**
     * Observes the time since the previous sample. That includes an outage of the masters, of which only the seconds
     * that nodes claim are charged.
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
        nodes.forEach((name, node) -> offers.put(
                name,
                offers.getOrDefault(name, PriceHistory.NONE)
                        .with(now, node.offer().atLeastFloorOf(currentCap))));
        Predicate<String> isLive =
                name -> nodes.containsKey(name) && nodes.get(name).live();
        // A new leader cannot tell which pod is a replacement, and takes the newest one.
        List<Billable> present = billables
                .filter(each -> isLive.test(each.node()))
                .sorted(Comparator.comparingLong(Billable::created).reversed())
                .toList();
        replicas.update(now, present.stream().map(Billable::id).collect(Collectors.toSet()), isLive);
        for (Billable each : present) {
            MeteredNode node = Objects.requireNonNull(nodes.get(each.node()));
            Prices prices = node.ownProject().equals(each.project())
                    ? Prices.NONE
                    : replicas.of(each, asked(each, deployed), now);
            long from = Math.max(sampledAt, each.created());
            long to = Math.min(now, each.deadline());
            if (from < to) {
                extend(
                        new Allocation(
                                each.id(),
                                each.project(),
                                each.workload(),
                                each.pod(),
                                each.node(),
                                node.key(),
                                each.created() < limitsFrom ? each.requested() : each.size(),
                                prices),
                        from,
                        to);
            }
        }
        sampledAt = now;
    }

    private Prices asked(Billable each, Map<String, Long> deployed) {
        Prices ceiling = cap.lowestSince(deployed.getOrDefault(each.project() + "/" + each.workload(), each.created()));
        return ceiling.min(offers.getOrDefault(each.node(), PriceHistory.NONE).lowestSince(each.created()));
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
        return new Checkpoint(sampledAt, cap, made, replicas.toSave(cap.current()));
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
