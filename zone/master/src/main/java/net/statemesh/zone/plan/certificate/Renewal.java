// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Computes when to renew a certificate and retry orders. Lifetimes range from 6 to 90 days, so no rule uses a fixed
 * number of days.
 */
public final class Renewal {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(15);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(6);
    private static final int MAX_ROUNDS = 10;
    private static final int SPREAD = 1000;

    private Renewal() {}

    /** Returns the default renewal time, after two thirds of the lifetime. */
    public static Instant byLifetime(Instant notBefore, Instant notAfter) {
        return notBefore.plus(
                Duration.between(notBefore, notAfter).multipliedBy(2).dividedBy(3));
    }

    /** Picks a time in the CA's suggested window (RFC 9773, 4.2), deterministically from the serial number. */
    public static Instant within(Instant start, Instant end, BigInteger serial) {
        if (!end.isAfter(start)) {
            throw new IllegalArgumentException("the window does not end after it begins");
        }
        return start.plus(Duration.between(start, end)
                .dividedBy(SPREAD)
                .multipliedBy(serial.mod(BigInteger.valueOf(SPREAD)).longValue()));
    }

    /** Returns when to fetch the window again. {@code said} is the CA's Retry-After. */
    public static Instant askAgain(Instant now, Optional<Instant> said) {
        long seconds =
                said.map(at -> Duration.between(now, at)).orElse(LONGEST_PAUSE).toSeconds();
        return now.plusSeconds(Math.clamp(
                seconds, Duration.ofMinutes(1).toSeconds(), Duration.ofDays(1).toSeconds()));
    }

    /**
     * Returns the delay after consecutive failed orders. The next CA is tried immediately. The delay quadruples after
     * each round, which stays within Let's Encrypt's five failures per hour.
     */
    public static Duration pause(int failures, int authorities) {
        if (failures % authorities != 0) {
            return Duration.ZERO;
        }
        Duration grown = FIRST_PAUSE.multipliedBy(1L << (2 * (Math.min(failures / authorities, MAX_ROUNDS) - 1)));
        return grown.compareTo(LONGEST_PAUSE) < 0 ? grown : LONGEST_PAUSE;
    }
}
