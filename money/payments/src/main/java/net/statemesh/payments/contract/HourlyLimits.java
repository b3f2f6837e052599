// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

/** Chooses a wallet's hourly limit, and says when its projects come close to it. */
public final class HourlyLimits {
    /** The contract accepts a deposit's first limit only if the deposit lasts this long. */
    private static final long MIN_DEPOSIT_HOURS = 24;

    private static final long DEFAULT_DEPOSIT_HOURS = 7 * 24;
    private static final long COST_FACTOR = 2;
    private static final long WARNING_PERCENT = 80;

    private HourlyLimits() {}

    /**
     * Returns twice the hourly cost of the wallet's projects. A deposit often precedes the first deploy, so the result is at least the
     * deposit divided over a week. The zone states the cost, so the result is at most the deposit divided over a day.
     */
    public static long byDefault(long depositMicros, long hourlyCostMicros) {
        long highest = highestWithDeposit(depositMicros);
        return Math.clamp(
                COST_FACTOR * Math.clamp(hourlyCostMicros, 0, highest), depositMicros / DEFAULT_DEPOSIT_HOURS, highest);
    }

    /** Returns the highest first limit that the signature of a deposit can set. */
    public static long highestWithDeposit(long depositMicros) {
        return depositMicros / MIN_DEPOSIT_HOURS;
    }

    public static boolean isNearlyReached(long hourlyLimitMicros, long hourlyCostMicros) {
        return hourlyCostMicros > 0 && hourlyCostMicros * 100.0 > hourlyLimitMicros * (double) WARNING_PERCENT;
    }
}
