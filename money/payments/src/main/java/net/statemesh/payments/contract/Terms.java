// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.time.Duration;
import net.statemesh.evm.type.Address;

/**
 * The immutable rules of a pot.
 *
 * @param exitSeconds how long the zone may go without a final root before anyone can close the pot
 */
public record Terms(Address arbiter, long disputeSeconds, long exitSeconds, long bondMicros) {
    public static final Duration DEFAULT_EXIT_DELAY = Duration.ofDays(14);
}
