// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.traffic.TrafficReport;
import org.jspecify.annotations.Nullable;

/**
 * Decides one application's replica count. It scales up as soon as the averaged load exceeds the tolerance, scales down
 * after fewer replicas have sufficed for the whole calm window, and scales to zero after an idle period if the spec
 * allows it. Unobserved time, for example before a failover, counts as neither calm nor idle. Not thread-safe.
 */
public final class Scaler {
    /** Load within this fraction above the target adds no replica, which prevents flapping. */
    static final double TOLERANCE = 0.1;
    /** A request rate of this multiple of the capacity bypasses the moving average. */
    static final double BURST = 2;
    /** The time constant of the moving average. */
    static final double AVERAGE_MILLIS = 15_000;
    /** A longer gap between observations may have missed a router's report. */
    static final long MAX_GAP_MILLIS = TrafficReport.PERIOD.toMillis();
    /** Absorbs the error of an average that approaches an exact load without reaching it. */
    private static final double NEGLIGIBLE = 0.001;

    private static final long MILLIS_PER_SECOND = 1000;

    private final Map<Target, Double> averages = new EnumMap<>(Target.class);
    /** The needed counts within the calm window, in decreasing order. */
    private final Deque<Needed> needs = new ArrayDeque<>();

    private @Nullable Look last;
    private long lastActiveMillis;

    private record Needed(int replicas, long atMillis) {}

    /**
     * One observation.
     *
     * @param generation the spec's generation
     * @param replicas the current desired count
     * @param starting whether replicas are starting
     * @param use the CPU and memory readings
     */
    public record Look(
            long nowMillis,
            Autoscaling spec,
            long generation,
            int replicas,
            boolean starting,
            Requests requests,
            Map<Target, Reading> use) {
        public Reading reading(Target target) {
            return target == Target.REQUESTS
                    ? requests.reading(replicas)
                    : use.getOrDefault(target, new Reading(0, replicas));
        }
    }

    /**
     * A new replica count.
     *
     * @param reason one of {@link Reason}
     */
    public record Decision(int replicas, String reason, String why) {}

    /** Returns empty if the count is right. A decision that was not applied is repeated. */
    public Optional<Decision> decide(Look look) {
        long now = look.nowMillis();
        long passedMillis = last == null ? Long.MAX_VALUE : now - last.nowMillis();
        boolean changed = last == null || last.generation() != look.generation();
        last = look;
        if (passedMillis > MAX_GAP_MILLIS) {
            averages.clear();
            need(look.replicas(), now);
        }
        if (passedMillis > MAX_GAP_MILLIS
                || changed
                || look.starting()
                || look.requests().any()
                || !look.requests().complete()) {
            lastActiveMillis = now;
        }
        if (look.replicas() == 0) {
            averages.clear();
            needs.clear();
            return look.requests().any()
                    ? Optional.of(new Decision(1, Reason.WOKEN, "a request arrived"))
                    : Optional.empty();
        }
        int idleSeconds = look.spec().idleSeconds();
        if (look.spec().sleeps() && now - lastActiveMillis >= idleSeconds * MILLIS_PER_SECOND) {
            return Optional.of(new Decision(0, Reason.ASLEEP, "no request has arrived for " + idleSeconds + " s"));
        }
        return byLoad(look, passedMillis);
    }

    private Optional<Decision> byLoad(Look look, long passedMillis) {
        Autoscaling spec = look.spec();
        int replicas = look.replicas();
        double highest = 0;
        double possible = 1;
        double latest = 0;
        String why = "it has no target";
        for (Target target : Target.values()) {
            Integer wanted = target.in(spec);
            if (wanted != null) {
                Reading reading = look.reading(target);
                double total = average(
                        target,
                        reading.total(),
                        target == Target.REQUESTS && reading.total() >= BURST * wanted * replicas,
                        passedMillis);
                latest = Math.max(latest, reading.total() / wanted);
                possible = Math.max(possible, total / wanted + reading.unknown());
                if (total / wanted >= highest) {
                    highest = total / wanted;
                    why = target.describe(total, wanted, replicas);
                }
            }
        }
        int more = spec.bounded(whole(highest));
        if (more > replicas && highest > replicas * (1 + TOLERANCE)) {
            need(more, look.nowMillis());
            return Optional.of(new Decision(
                    more, Reason.AUTOSCALED, more < whole(highest) ? why + "; maxReplicas allows no more" : why));
        }
        need(Math.min(replicas, whole(possible)), look.nowMillis());
        while (look.nowMillis() - needs.getFirst().atMillis() >= spec.calmSeconds() * MILLIS_PER_SECOND) {
            needs.removeFirst();
        }
        int enough = spec.bounded(Math.max(needs.getFirst().replicas(), whole(latest)));
        return enough < replicas
                ? Optional.of(new Decision(
                        enough,
                        Reason.AUTOSCALED,
                        "this count has been sufficient for " + spec.calmSeconds() + " s; " + why))
                : Optional.empty();
    }

    private double average(Target target, double total, boolean burst, long passedMillis) {
        double weight = burst ? 1 : 1 - Math.exp(-passedMillis / AVERAGE_MILLIS);
        return averages.merge(target, total, (before, now) -> before + weight * (now - before));
    }

    private void need(int replicas, long nowMillis) {
        while (!needs.isEmpty() && needs.getLast().replicas() <= replicas) {
            needs.removeLast();
        }
        needs.addLast(new Needed(replicas, nowMillis));
    }

    private static int whole(double replicas) {
        return (int) Math.ceil(replicas - NEGLIGIBLE);
    }
}
