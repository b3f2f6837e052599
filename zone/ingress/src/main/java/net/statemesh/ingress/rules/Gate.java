// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.route.AddressRange;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.TrafficLimits;
import net.statemesh.ingress.limit.Meter;
import net.statemesh.ingress.limit.Rate;
import org.jspecify.annotations.Nullable;

/**
 * Enforces a route's address list and rate limits, for every protocol. With {@code countOnly}, the rate limits reject
 * nothing, but the address list still does. Violations are counted in {@link Meter#refusals}. Thread-safe. Every call
 * must pass the same {@link Meter}.
 */
public final class Gate {
    /** The wait time for a client that is never admitted. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int BURST_SECONDS = 10;
    private static final double SECONDS_PER_MINUTE = 60;
    private static final TrafficLimits NO_LIMITS = new TrafficLimits(null, null, null, null, null, null, null);

    private final String project;
    private final String application;
    private final String counted;
    private final List<AddressRange> allowed;
    private final boolean countsOnly;
    private final @Nullable Rate perClientRate;
    private final @Nullable Rate totalRate;
    private final @Nullable Rate byteRate;
    private final String perClientField;
    /** A changed limit starts with new buckets, so that a debt to the old limit blocks nobody. */
    private final long perClientVariant;

    private volatile long subject;

    Gate(RouteRules rules, String project, String application, String place) {
        TrafficLimits limits = Objects.requireNonNullElse(rules.limits(), NO_LIMITS);
        this.project = project;
        this.application = application;
        counted = project + "/" + application + (Boolean.TRUE.equals(limits.shared()) ? "" : " " + place);
        allowed = AddressRange.of(rules.allowFrom());
        countsOnly = Boolean.TRUE.equals(limits.countOnly());
        perClientRate = perClientRate(limits);
        perClientVariant = Boolean.TRUE.equals(limits.shared())
                ? 0
                : (long) Objects.hash(limits.perSecond(), limits.perMinute(), limits.burst()) << Integer.SIZE;
        totalRate =
                limits.totalPerSecond() == null ? null : Rate.ofZone(limits.totalPerSecond(), limits.totalPerSecond());
        byteRate =
                limits.bytesPerSecond() == null ? null : Rate.ofZone(limits.bytesPerSecond(), limits.bytesPerSecond());
        perClientField = limits.perSecond() == null ? "limits.perMinute" : "limits.perSecond";
    }

    private static @Nullable Rate perClientRate(TrafficLimits limits) {
        if (limits.perSecond() != null) {
            return Rate.ofZone(
                    limits.perSecond(), Objects.requireNonNullElse(limits.burst(), limits.perSecond() * BURST_SECONDS));
        }
        return limits.perMinute() == null
                ? null
                : Rate.ofZone(
                        limits.perMinute() / SECONDS_PER_MINUTE,
                        Objects.requireNonNullElse(limits.burst(), limits.perMinute()));
    }

    /**
     * Counts a request, connection or datagram. Returns 0 to admit it, or else the nanoseconds to wait or
     * {@link #NEVER}.
     */
    public long admit(Meter meter, InetAddress client) {
        if (!allowed.isEmpty() && !AddressRange.anyHas(allowed, client)) {
            refused(meter, client, "not in allowFrom");
            return NEVER;
        }
        long wait = perClientRate == null
                ? 0
                : meter.buckets().take(subject(meter) ^ perClientVariant, client, perClientRate);
        if (wait > 0) {
            return over(meter, client, perClientField, wait);
        }
        wait = totalRate == null ? 0 : meter.buckets().take(subject(meter), totalRate);
        return wait > 0 ? over(meter, client, "limits.totalPerSecond", wait) : 0;
    }

    /** Counts bytes sent to a client, and returns the nanoseconds until more may be sent. */
    public long sent(Meter meter, InetAddress client, int bytes) {
        long wait = byteRate == null ? 0 : meter.buckets().charge(subject(meter) - 1, byteRate, bytes);
        return wait > 0 ? over(meter, client, "limits.bytesPerSecond", wait) : 0;
    }

    private long over(Meter meter, InetAddress client, String limit, long wait) {
        refused(meter, client, "over " + limit + (countsOnly ? " (only counted)" : ""));
        return countsOnly ? 0 : wait;
    }

    public void refused(Meter meter, InetAddress client, String why) {
        meter.refusals().count(project, application, client, why);
    }

    private long subject(Meter meter) {
        long known = subject;
        if (known == 0) {
            known = meter.buckets().subject(counted);
            subject = known;
        }
        return known;
    }
}
