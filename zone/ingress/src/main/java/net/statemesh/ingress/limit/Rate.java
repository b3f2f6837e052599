// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

/**
 * A sustained rate, which may be below one per second, and a burst size. Callers ensure that both are positive.
 *
 * @param zoneWide whether the usage of the zone's other routers counts too
 */
public record Rate(double perSecond, long burst, boolean zoneWide) {
    private static final double NANOS_PER_SECOND = 1e9;

    public Rate(double perSecond, long burst) {
        this(perSecond, burst, false);
    }

    public static Rate ofZone(double perSecond, long burst) {
        return new Rate(perSecond, burst, true);
    }

    long nanosFor(long count) {
        return (long) (count * NANOS_PER_SECOND / perSecond);
    }

    Rate times(int factor) {
        return new Rate(perSecond * factor, burst * factor, zoneWide);
    }
}
