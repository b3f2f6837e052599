// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.time.Duration;

/**
 * How much a wallet moves from a zone's former pot, and when. The zone pays the amount to the wallet with the former pot's next root, and then
 * submits the wallet's signed deposit.
 *
 * @param keptMicros stays in the former pot and pays for the wallet's projects during the move
 * @param duration the time until the signature expires
 */
public record MovePlan(long micros, long keptMicros, Duration duration) {
    /** The signature is valid in the hour before its deadline, so most of that hour is left for a late root. */
    private static final Duration SLACK = Duration.ofMinutes(50);

    /** Plans the move of the part of a wallet's available balance that is in the former pot. */
    public static MovePlan of(long movableMicros, long hourlyCostMicros, long periodSeconds, Terms formerTerms) {
        Duration duration = SLACK.plusSeconds(periodSeconds + formerTerms.disputeSeconds());
        long kept = Math.clamp((long) Math.ceil(hourlyCostMicros * (duration.toSeconds() / 3600.0)), 0, movableMicros);
        return new MovePlan(movableMicros - kept, kept, duration);
    }
}
