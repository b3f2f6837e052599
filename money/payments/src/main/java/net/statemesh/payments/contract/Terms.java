// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.time.Duration;
import net.statemesh.evm.type.Address;

/**
 * The rules of a pot. Only the arbiter of a second-version pot can change.
 *
 * @param exitSeconds how long the zone may go without a final root before anyone can close the pot. In the second version, it is the time after which
 *     anyone can have a withdrawal request paid.
 */
public record Terms(Address arbiter, long disputeSeconds, long exitSeconds, long bondMicros) {
    public static final Duration DEFAULT_EXIT_DELAY = Duration.ofDays(14);
    public static final int DEFAULT_DISPUTE_MINUTES = 45;
    public static final int DEFAULT_BOND_DOLLARS = 50;
}
