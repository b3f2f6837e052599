// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.checks;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;

/** Detects a wrong clock, which would otherwise appear as certificates that other machines reject. Pure. */
public final class ClockCheck {
    private static final Duration MAX_SKEW = Duration.ofSeconds(30);

    private ClockCheck() {}

    /** Throws if the clock is more than {@code MAX_SKEW} before a past event, named like "the backup was taken". */
    public static void requireAfter(Instant now, Instant past, String event) {
        if (now.plus(MAX_SKEW).isBefore(past)) {
            throw wrong(now, event + " at " + seconds(past));
        }
    }

    public static void requireCloseTo(Instant now, Instant remote, String machine) {
        if (Duration.between(now, remote).abs().compareTo(MAX_SKEW) > 0) {
            throw wrong(
                    now,
                    machine + " has " + seconds(remote) + ", and at most " + MAX_SKEW.toSeconds()
                            + " s of difference are accepted");
        }
    }

    public static StateMeshException wrong(Instant now, String contradiction) {
        return new StateMeshException(
                ClusterErrors.WRONG_CLOCK,
                "the clock of this machine shows " + seconds(now) + ", but " + contradiction + ".",
                List.of(),
                List.of("synchronize the clock: timedatectl set-ntp true", "then run the same command again"));
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
