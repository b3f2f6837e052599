// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The times of a certificate's life. Nothing counts in days: lifetimes go from 90 of them down to six. */
public final class Renewal {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(15);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(6);
    private static final int MAX_ROUNDS = 10;
    private static final int SPREAD = 1000;

    private Renewal() {}

    /** Where the authority suggests nothing: after two thirds of its life. */
    public static Instant byLifetime(Instant notBefore, Instant notAfter) {
        return notBefore.plus(
                Duration.between(notBefore, notAfter).multipliedBy(2).dividedBy(3));
    }

    /** A moment in the window that the authority suggests (RFC 9773, 4.2); the same whenever it is asked, and another for each certificate. */
    public static Instant within(Instant start, Instant end, BigInteger serial) {
        if (!end.isAfter(start)) {
            throw new IllegalArgumentException("the window does not end after it begins");
        }
        return start.plus(Duration.between(start, end)
                .dividedBy(SPREAD)
                .multipliedBy(serial.mod(BigInteger.valueOf(SPREAD)).longValue()));
    }

    /** When to ask for the window again; {@code said} is the authority's Retry-After. */
    public static Instant askAgain(Instant now, Optional<Instant> said) {
        long seconds =
                said.map(at -> Duration.between(now, at)).orElse(LONGEST_PAUSE).toSeconds();
        return now.plusSeconds(Math.clamp(
                seconds, Duration.ofMinutes(1).toSeconds(), Duration.ofDays(1).toSeconds()));
    }

    /**
     * After so many orders in a row have failed. The next authority is asked at once; when all have been, the pause is four times the last,
     * which stays within Let's Encrypt's five failures an hour.
     */
    public static Duration pause(int failures, int authorities) {
        if (failures % authorities != 0) {
            return Duration.ZERO;
        }
        Duration grown = FIRST_PAUSE.multipliedBy(1L << (2 * (Math.min(failures / authorities, MAX_ROUNDS) - 1)));
        return grown.compareTo(LONGEST_PAUSE) < 0 ? grown : LONGEST_PAUSE;
    }
}
