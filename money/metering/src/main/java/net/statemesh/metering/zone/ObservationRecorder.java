// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Finding;

/** Turns the master's samples into priced observations. Not thread-safe. */
public final class ObservationRecorder {
    private final ObservationLog usage = new ObservationLog();
    private final ObservationLog findings = new ObservationLog();
    private final Outages outages = new Outages();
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
        sample(now, new PriceList(currentCap, 0, Evidence.WINDOW_SECONDS), nodes, deployed, billables);
    }

    /** Does the same with the prices of trust tiers, and with the holdback's terms. */
    void sample(
            long now,
            PriceList list,
            Map<String, MeteredNode> nodes,
            Map<String, Long> deployed,
            Stream<Billable> billables) {
        cap = cap.with(now, list.cap());
        offers.keySet().retainAll(nodes.keySet());
        nodes.forEach((name, node) -> offers.put(
                name,
                offers.getOrDefault(name, PriceHistory.NONE)
                        .with(now, list.offerOf(node.conduct().tier(), node.offer()))));
        Predicate<String> isLive =
                name -> nodes.containsKey(name) && nodes.get(name).live();
        // A new leader cannot tell which pod is a replacement, and takes the newest one.
        List<Billable> present = billables
                .filter(each -> isLive.test(each.node()))
                .sorted(Comparator.comparingLong(Billable::created).reversed())
                .toList();
        replicas.update(now, present.stream().map(Billable::id).collect(Collectors.toSet()), isLive);
        List<Allocation> insured = new ArrayList<>();
        for (Billable each : present) {
            MeteredNode node = Objects.requireNonNull(nodes.get(each.node()));
            Prices prices = node.ownProject().equals(each.project())
                    ? Prices.NONE
                    : replicas.of(each, asked(each, deployed), now);
            long from = Math.max(sampledAt, each.created());
            long to = Math.min(now, each.deadline());
            Allocation allocation = new Allocation(
                    each.id(),
                    each.project(),
                    each.workload(),
                    each.pod(),
                    each.node(),
                    node.key(),
                    each.created() < limitsFrom ? each.requested() : each.size(),
                    prices);
            if (node.conduct().serves()) {
                usage.extend(allocation, from, to);
            } else {
                findings.extend(Finding.Kind.UNSERVED.mark(allocation), from, to);
            }
            if (!each.pod().isEmpty()
                    && !each.isTerminating()
                    && list.holdback().percent(node.conduct().tier()) > 0) {
                insured.add(allocation);
            }
        }
        if (now != sampledAt) {
            outages.sample(now, nodes, insured)
                    .forEach(pod -> findings.extend(Finding.Kind.INTERRUPTED.mark(pod), now - 1, now));
        }
        recordConduct(now, nodes);
        sampledAt = now;
    }

    /** A doubted node that is down is absent, unless the zone may be at fault. */
    private void recordConduct(long now, Map<String, MeteredNode> nodes) {
        boolean isZoneDown = now - sampledAt > Outages.MAX_GAP_SECONDS
                || nodes.values().stream().noneMatch(MeteredNode::live);
        nodes.forEach((name, node) -> node.conduct()
                .finding()
                .map(kind ->
                        kind == Finding.Kind.DOUBTED && (node.conduct().announced() || !(node.live() || isZoneDown))
                                ? Finding.Kind.ABSENT
                                : kind)
                .map(kind -> kind.mark(
                        new Allocation(node.key(), "", "", "", name, node.key(), Reservation.NONE, Prices.NONE)))
                .ifPresent(subject -> findings.extend(subject, sampledAt, now)));
    }

    private Prices asked(Billable each, Map<String, Long> deployed) {
        Prices ceiling = cap.lowestSince(deployed.getOrDefault(each.project() + "/" + each.workload(), each.created()));
        return ceiling.min(offers.getOrDefault(each.node(), PriceHistory.NONE).lowestSince(each.created()));
    }

    /** Passes the observations to {@code queue}, and forgets them once it has accepted all of them. */
    public void flush(Consumer<Evidence> queue) {
        findings.flush(Finding.SEQUENCE, queue);
        usage.flush(sampledAt, queue);
    }

    Checkpoint checkpoint() {
        Map<String, PriceHistory> made = new HashMap<>(offers);
        made.values().removeIf(PriceHistory.NONE::equals);
        return new Checkpoint(sampledAt, cap, made, replicas.toSave(cap.current()));
    }
}
