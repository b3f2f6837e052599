// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import net.statemesh.api.price.Meter;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Interval;
import net.statemesh.metering.evidence.Observation;

/**
 * A second, slower calculation of a period that shares no arithmetic with {@link Rating}. It replays each allocation
 * second by second.
 */
public final class Audit {
    private final long from;
    private final long to;
    private final Map<List<String>, List<Claim>> claims = new HashMap<>();
    private final Map<List<String>, List<Delivery>> deliveries = new HashMap<>();
    private final Map<List<String>, List<Observation>> observations = new HashMap<>();
    private final Map<LineKey, Long> quantities = new HashMap<>();

    private Audit(long from, long to) {
        this.from = from;
        this.to = to;
    }

    /**
     * Returns the lines that {@link Rating#rate} must return. It throws a StateMeshException if a node's record is not
     * authentic.
     */
    public static List<ChargeLine> recompute(long from, long to, int feeBasisPoints, Iterable<Evidence> evidence) {
        return recompute(from, to, feeBasisPoints, Rounding.of(from, to), evidence);
    }

    public static List<ChargeLine> recompute(
            long from, long to, int feeBasisPoints, Rounding rounding, Iterable<Evidence> evidence) {
        evidence.forEach(Evidence::verify);
        return replay(from, to, feeBasisPoints, rounding, evidence);
    }

    static List<ChargeLine> replay(
            long from, long to, int feeBasisPoints, Rounding rounding, Iterable<Evidence> evidence) {
        Set<Evidence> ordered = new TreeSet<>(Comparator.comparingLong(Evidence::sequence)
                .thenComparing(Evidence::payload)
                .thenComparing(Evidence::id));
        evidence.forEach(ordered::add);
        Audit audit = new Audit(from, to);
        for (Evidence batch : ordered) {
            batch.claims()
                    .forEach(row ->
                            rows(audit.claims, batch.source(), row.subject()).add(row));
            batch.deliveries()
                    .forEach(row ->
                            rows(audit.deliveries, row.project(), row.pod()).add(row));
            batch.observations()
                    .forEach(row -> rows(
                                    audit.observations,
                                    row.allocation().nodeKey(),
                                    row.allocation().id())
                            .add(row));
        }
        audit.observations.values().forEach(audit::replayAllocation);
        return audit.quantities.entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .map(entry -> line(entry.getKey(), entry.getValue(), feeBasisPoints, rounding))
                .sorted(ChargeLine.ORDER)
                .toList();
    }

    private void replayAllocation(List<Observation> history) {
        Allocation first = history.getFirst().allocation();
        List<Claim> claimed = rows(claims, first.nodeKey(), first.subject());
        List<Delivery> delivered = rows(deliveries, first.project(), first.pod());
        Set<Long> uncharged = new HashSet<>();
        claimed.forEach(claim -> seconds(claim).forEach(uncharged::add));
        long egressLeft = total(claimed, Claim::zoneBytes);
        long internetLeft = total(claimed, Claim::internetBytes);
        boolean needsTrafficLines = !first.pod().isEmpty();
        for (Observation observation : history) {
            Allocation allocation = observation.allocation();
            long[] charged = seconds(observation).filter(uncharged::remove).toArray();
            add(allocation, Meter.CPU, allocation.size().cpuMillis() * charged.length);
            add(allocation, Meter.MEMORY, allocation.size().memoryMib() * charged.length);
            add(allocation, Meter.GPU, allocation.size().gpus() * charged.length);
            add(allocation, Meter.STORAGE, allocation.size().storageMib() * charged.length);
            long egressBefore = egressLeft + internetLeft;
            egressLeft = remaining(egressLeft, delivered, charged);
            internetLeft = remaining(
                    internetLeft, rows(deliveries, first.project(), first.pod() + Delivery.TO_INTERNET), charged);
            add(allocation, Meter.EGRESS, egressBefore - egressLeft - internetLeft);
            long internetBefore = internetLeft;
            internetLeft = remaining(
                    internetLeft, rows(deliveries, first.project(), first.pod() + Delivery.VIA_GATEWAY), charged);
            quantities.merge(LineKey.ofGateways(allocation), internetBefore - internetLeft, Math::addExact);
            if (needsTrafficLines && charged.length > 0) {
                add(allocation, Meter.REGION, total(claimed, Claim::regionBytes));
                add(allocation, Meter.INTERNET, total(claimed, Claim::internetBytes));
                needsTrafficLines = false;
            }
        }
    }

    private static long remaining(long claimedBytes, List<Delivery> delivered, long[] seconds) {
        long left = claimedBytes;
        for (Delivery delivery : delivered) {
            for (long second : seconds) {
                left = Math.max(0, left - bytesAt(second, delivery, delivery.bytes()));
            }
        }
        return left;
    }

    private long total(List<Claim> claimed, ToLongFunction<Claim> bytes) {
        return claimed.stream()
                .flatMapToLong(claim -> seconds(claim).map(second -> bytesAt(second, claim, bytes.applyAsLong(claim))))
                .reduce(0, (sum, more) -> Math.min(Claim.MAX_BYTES, sum + more));
    }

    private LongStream seconds(Interval interval) {
        return LongStream.range(Math.max(from, interval.from()), Math.min(to, interval.to()));
    }

    private static long bytesAt(long second, Interval interval, long bytes) {
        return second < interval.from() || second >= interval.to()
                ? 0
                : Math.ceilDiv(bytes - (second - interval.from()), interval.to() - interval.from());
    }

    private void add(Allocation allocation, Meter meter, long quantity) {
        quantities.merge(LineKey.of(allocation, meter), quantity, Math::addExact);
    }

    private static ChargeLine line(LineKey key, long quantity, int feeBasisPoints, Rounding rounding) {
        long perUnit = switch (key.meter()) {
            case CPU -> 3_600_000;
            case MEMORY, STORAGE -> 3_686_400;
            case GPU -> 3_600;
            case EGRESS, INTERNET, REGION -> 1_073_741_824;
        };
        BigDecimal dollars = BigDecimal.valueOf(key.priceNanos(), 9)
                .multiply(BigDecimal.valueOf(quantity))
                .multiply(BigDecimal.valueOf(rounding.steps()))
                .add(BigDecimal.valueOf(perUnit * rounding.step(), 6))
                .divide(BigDecimal.valueOf(perUnit * rounding.steps()), 6, RoundingMode.DOWN);
        BigDecimal fee = dollars.multiply(BigDecimal.valueOf(feeBasisPoints, 4)).setScale(6, RoundingMode.DOWN);
        return key.line(
                quantity,
                dollars.unscaledValue().longValueExact(),
                fee.unscaledValue().longValueExact());
    }

    private static <T> List<T> rows(Map<List<String>, List<T>> index, String scope, String name) {
        return index.computeIfAbsent(List.of(scope, name), _ -> new ArrayList<>());
    }
}
