// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.leader;

import java.time.Duration;

/**
 * The timing of the leader election.
 *
 * @param lease how long followers wait after the last renewal that they saw, in whole seconds
 * @param actFor how long a leader may act after sending a successful renewal; the rest of {@code lease} is the
 *     margin for clock drift and requests in flight
 * @param retry the interval between renewals
 * @param look the polling interval while a renewal is due
 */
public record LeaseTimes(Duration lease, Duration actFor, Duration retry, Duration look) {
    /**
     * A dead leader is replaced within {@code lease + look}, or 2.05 s. Renewals that take up to {@code actFor - retry}
     * cause no interruption.
     */
    public static final LeaseTimes DEFAULT = new LeaseTimes(
            Duration.ofSeconds(2), Duration.ofMillis(1400), Duration.ofMillis(400), Duration.ofMillis(50));

    public LeaseTimes {
        if (!lease.equals(Duration.ofSeconds(lease.toSeconds()))) {
            throw new IllegalArgumentException("lease must be whole seconds: " + lease);
        }
        if (!retry.isPositive() || retry.compareTo(actFor) >= 0 || actFor.compareTo(lease) >= 0) {
            throw new IllegalArgumentException(
                    "0 < retry < actFor < lease must hold: retry " + retry + ", actFor " + actFor + ", lease " + lease);
        }
        if (!look.isPositive() || look.compareTo(retry) >= 0) {
            throw new IllegalArgumentException("0 < look < retry must hold: look " + look + ", retry " + retry);
        }
    }
}
