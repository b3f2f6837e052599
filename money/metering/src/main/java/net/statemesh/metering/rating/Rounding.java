// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import net.statemesh.api.price.Meter;

/**
 * The fraction {@code step / steps} of a micro-dollar that is added to each line of a period before it is rounded down.
 * The periods of an hour use each step once, so steady usage costs exactly what one period of an hour would charge
 * (Hermite's identity).
 */
public record Rounding(int step, int steps) {
    public static final Rounding DOWN = new Rounding(0, 1);

    private static final int HOUR_SECONDS = 3600;

    /** Shares no factor with an hour, and spreads the large steps evenly over its minutes. */
    private static final int STRIDE = 37;

    /**
     * Returns the rounding of the period between two epoch seconds. It is {@link #DOWN} unless several such periods
     * make up an hour.
     */
    public static Rounding of(long from, long to) {
        long length = to - from;
        if (length <= 0 || HOUR_SECONDS % length != 0) {
            return DOWN;
        }
        int steps = Math.toIntExact(HOUR_SECONDS / length);
        return new Rounding(Math.floorMod(from / length * STRIDE, steps), steps);
    }

    long charge(Meter meter, long quantity, long priceNanos) {
        return (meter.charge(quantity, Math.multiplyExact(priceNanos, steps)) + step) / steps;
    }
}
