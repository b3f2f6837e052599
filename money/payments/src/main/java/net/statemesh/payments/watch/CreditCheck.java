// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares a node's work with what its owner is credited. In each window, the credit must grow by half of what the work in the window's first
 * hours is worth, which leaves time for settlement and room for customers who do not pay. This class does no I/O.
 */
public final class CreditCheck {
    private static final Duration WINDOW = Duration.ofHours(6);
    private static final Duration COUNTED = Duration.ofHours(3);

    /** A longer gap between two samples is not counted as work. */
    private static final Duration MAX_GAP = Duration.ofMinutes(5);

    /** Rounding can hide smaller amounts. */
    private static final long MIN_MICROS = 100;

    private @Nullable Instant start;
    private Instant sampledAt = Instant.EPOCH;
    private long creditedAtStart;
    private long lastCredited;
    private double workMicros;
    private Optional<Alert> verdict = Optional.empty();

    /**
     * Returns the verdict on the last complete window.
     *
     * @param hourlyMicros the least that the node's pods earn per hour now
     * @param creditedMicros the owner's lifetime earnings
     */
    public Optional<Alert> sample(Instant now, long hourlyMicros, long creditedMicros) {
        if (start != null && !now.isBefore(start.plus(WINDOW))) {
            verdict = judge(start, creditedMicros - creditedAtStart);
            start = null;
        }
        Duration gap = Duration.between(sampledAt, now);
        if (start == null) {
            start = now;
            creditedAtStart = creditedMicros;
            workMicros = 0;
        } else if (!now.isAfter(start.plus(COUNTED)) && gap.isPositive() && gap.compareTo(MAX_GAP) <= 0) {
            workMicros += hourlyMicros * (gap.toSeconds() / 3600.0);
        }
        sampledAt = now;
        lastCredited = creditedMicros;
        return verdict;
    }

    /** Discards the open window, because the zone rightly withholds the node's earnings. */
    public void restart() {
        start = null;
        verdict = Optional.empty();
    }

    /** Keeps a fall of the owner's total, which a holdback allows, from hiding new earnings. Call it before {@link #sample}. */
    public void allowFallTo(long creditedMicros) {
        creditedAtStart -= Math.max(0, lastCredited - creditedMicros);
    }

    private Optional<Alert> judge(Instant since, long growthMicros) {
        long work = Math.round(workMicros);
        return work < MIN_MICROS || growthMicros >= work / 2
                ? Optional.empty()
                : Optional.of(new Alert(
                        Alert.Reason.NOT_CREDITED,
                        "Since " + since + ", the node has worked for at least " + work
                                + " micro-dollars, but its owner has been credited with " + growthMicros + "."));
    }
}
