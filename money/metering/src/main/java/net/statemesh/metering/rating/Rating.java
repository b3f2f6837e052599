// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Interval;
import net.statemesh.metering.evidence.Observation;

/**
 * Rates a billing period. A second is charged once, and only if the master observed it and the node claimed it. Egress
 * is the smaller of the zone's and the node's counts. Region and internet bytes are the node's counts, and are free.
 * The result does not depend on the order of the evidence, or on duplicates.
 */
public final class Rating {
    /** What a node has claimed for one subject. Bytes are removed as they are charged. */
    private static final class Claimed {
        final BitSet seconds = new BitSet();
        long zoneBytes;
        long regionBytes;
        long internetBytes;
        long chargeableInternetBytes;
    }

    private record Name(String scope, String name) {}

    private final long from;
    private final long to;
    private final Map<Name, Claimed> claims = new HashMap<>();
    private final Map<Name, List<Delivery>> deliveries = new HashMap<>();
    private final Map<Name, BitSet> observed = new HashMap<>();
    private final Map<LineKey, Long> quantities = new HashMap<>();

    private Rating(long from, long to) {
        this.from = from;
        this.to = to;
    }

    /**
     * Rates the epoch seconds from {@code from} up to {@code to}. The evidence must have passed
     * {@link Evidence#verify}.
     */
    public static List<ChargeLine> rate(long from, long to, int feeBasisPoints, Iterable<Evidence> evidence) {
        return rate(from, to, feeBasisPoints, Rounding.of(from, to), evidence);
    }

    /** Rates a period with the rounding that it was closed with. */
    public static List<ChargeLine> rate(
            long from, long to, int feeBasisPoints, Rounding rounding, Iterable<Evidence> evidence) {
        Set<Evidence> distinct = new HashSet<>();
        evidence.forEach(each ->
                distinct.add(new Evidence(each.source(), each.sequence(), each.from(), each.to(), each.payload(), "")));
        Rating rating = new Rating(from, to);
        distinct.forEach(rating::index);
        // After a change of leader, observations can overlap. The earlier batch counts.
        distinct.stream()
                .sorted(Comparator.comparingLong(Evidence::sequence).thenComparing(Evidence::payload))
                .forEachOrdered(batch -> batch.observations().forEach(rating::charge));
        return rating.quantities.entrySet().stream()
                .map(entry -> line(entry.getKey(), entry.getValue(), feeBasisPoints, rounding))
                .sorted(ChargeLine.ORDER)
                .toList();
    }

    private void index(Evidence batch) {
        for (Claim claim : batch.claims()) {
            Claimed claimed = claims.computeIfAbsent(new Name(batch.source(), claim.subject()), _ -> new Claimed());
            claimed.seconds.set(offset(claim.from()), offset(claim.to()));
            claimed.zoneBytes = plus(claimed.zoneBytes, claim, claim.zoneBytes());
            claimed.regionBytes = plus(claimed.regionBytes, claim, claim.regionBytes());
            claimed.internetBytes = plus(claimed.internetBytes, claim, claim.internetBytes());
            claimed.chargeableInternetBytes = claimed.internetBytes;
        }
        for (Delivery delivery : batch.deliveries()) {
            deliveries
                    .computeIfAbsent(new Name(delivery.project(), delivery.pod()), _ -> new ArrayList<>())
                    .add(delivery);
        }
    }

    /** Saturates, so that a node cannot stop the rating with an overflow. */
    private long plus(long sum, Claim claim, long bytes) {
        return Math.min(Claim.MAX_BYTES, sum + until(to, claim, bytes) - until(from, claim, bytes));
    }

    private void charge(Observation observation) {
        Allocation allocation = observation.allocation();
        Claimed claimed = claims.get(new Name(allocation.nodeKey(), allocation.subject()));
        if (claimed == null) {
            return;
        }
        BitSet earlier = observed.computeIfAbsent(new Name(allocation.nodeKey(), allocation.id()), _ -> new BitSet());
        BitSet seconds = new BitSet();
        seconds.set(offset(observation.from()), offset(observation.to()));
        seconds.and(claimed.seconds);
        seconds.andNot(earlier);
        earlier.or(seconds);
        int count = seconds.cardinality();
        Meter.PRICED.forEach(meter -> add(allocation, meter, allocation.size().size(meter) * count));
        if (count > 0 && !allocation.pod().isEmpty()) {
            long egress = Math.min(claimed.zoneBytes, delivered(allocation.project(), allocation.pod(), seconds));
            long forwarded = Math.min(
                    claimed.chargeableInternetBytes,
                    delivered(allocation.project(), allocation.pod() + Delivery.TO_INTERNET, seconds));
            long viaGateways = Math.min(
                    claimed.chargeableInternetBytes - forwarded,
                    delivered(allocation.project(), allocation.pod() + Delivery.VIA_GATEWAY, seconds));
            add(allocation, Meter.EGRESS, egress + forwarded);
            add(LineKey.ofGateways(allocation), viaGateways);
            add(allocation, Meter.REGION, claimed.regionBytes);
            add(allocation, Meter.INTERNET, claimed.internetBytes);
            claimed.zoneBytes -= egress;
            claimed.chargeableInternetBytes -= forwarded + viaGateways;
            claimed.regionBytes = 0;
            claimed.internetBytes = 0;
        }
    }

    private long delivered(String project, String pod, BitSet seconds) {
        long bytes = 0;
        for (Delivery delivery : deliveries.getOrDefault(new Name(project, pod), List.of())) {
            int start = seconds.nextSetBit(offset(delivery.from()));
            while (start >= 0 && from + start < delivery.to()) {
                int end = seconds.nextClearBit(start);
                bytes +=
                        until(from + end, delivery, delivery.bytes()) - until(from + start, delivery, delivery.bytes());
                start = seconds.nextSetBit(end);
            }
        }
        return bytes;
    }

    /**
     * Bytes are spread evenly over their interval, and its first seconds take the remainder, so the parts always add
     * up.
     */
    private static long until(long time, Interval interval, long bytes) {
        long length = interval.to() - interval.from();
        long elapsed = Math.clamp(time - interval.from(), 0, length);
        return bytes / length * elapsed + Math.min(elapsed, bytes % length);
    }

    private int offset(long time) {
        return Math.toIntExact(Math.clamp(time, from, to) - from);
    }

    private void add(Allocation allocation, Meter meter, long quantity) {
        add(LineKey.of(allocation, meter), quantity);
    }

    private void add(LineKey key, long quantity) {
        if (quantity > 0) {
            quantities.merge(key, quantity, Math::addExact);
        }
    }

    private static ChargeLine line(LineKey key, long quantity, int feeBasisPoints, Rounding rounding) {
        long charge = rounding.charge(key.meter(), quantity, key.priceNanos());
        return key.line(quantity, charge, Math.multiplyExact(charge, feeBasisPoints) / PriceList.BASIS_POINTS);
    }
}
