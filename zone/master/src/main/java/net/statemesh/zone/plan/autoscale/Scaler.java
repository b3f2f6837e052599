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
 * Decides how many replicas one application gets: more as soon as the load asks for them, fewer only when fewer have been enough for a whole calm
 * window, none after a time without requests. Time that it has not watched, as that before a new master led, counts as neither calm nor idle.
 */
public final class Scaler {
    /** Load above the target by no more than this adds no replica, so that there is a gap between adding and ending. */
    static final double TOLERANCE = 0.1;
    /** So many times the requests that the replicas are for count at once; all else is averaged. */
    static final double BURST = 2;
    /** Time constant of that average. */
    static final double AVERAGE_MILLIS = 15_000;
    /** A router's report stands for this long at least: between looks that are further apart, one may have been missed. */
    static final long MAX_GAP_MILLIS = TrafficReport.PERIOD.toMillis();
    /** An average comes ever nearer to a load that fits exactly, and never reaches it. */
    private static final double NEGLIGIBLE = 0.001;

    private static final long MILLIS_PER_SECOND = 1000;

    private final Map<Target, Double> averages = new EnumMap<>(Target.class);
    /** Within the calm window; each is larger than all later ones. */
    private final Deque<Needed> needs = new ArrayDeque<>();

    private @Nullable Look last;
    private long askedMillis;

    private record Needed(int replicas, long atMillis) {}

    /**
     * What is so at one moment.
     *
     * @param generation of the spec
     * @param replicas wanted so far
     * @param starting whether replicas are on their way
     * @param use of the spec's targets but requests
     */
    public record Look(
            long nowMillis,
            Autoscaling spec,
            long generation,
            int replicas,
            boolean starting,
            Requests requests,
            Map<Target, Reading> use) {
        /** Of a target that the spec has. */
        public Reading reading(Target target) {
            return target == Target.REQUESTS
                    ? requests.reading(replicas)
                    : use.getOrDefault(target, new Reading(0, replicas));
        }
    }

    /**
     * Another count.
     *
     * @param reason one of {@link Reason}
     */
    public record Decision(int replicas, String reason, String why) {}

    /** Empty while the count is right. A decision that was not carried out comes again. */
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
            askedMillis = now;
        }
        if (look.replicas() == 0) {
            averages.clear();
            needs.clear();
            return look.requests().any()
                    ? Optional.of(new Decision(1, Reason.WOKEN, "a request arrived"))
                    : Optional.empty();
        }
        int idleSeconds = look.spec().idleSeconds();
        if (look.spec().sleeps() && now - askedMillis >= idleSeconds * MILLIS_PER_SECOND) {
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
