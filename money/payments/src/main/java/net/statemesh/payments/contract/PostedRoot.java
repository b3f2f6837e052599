// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * A root on the chain. Times are epoch seconds.
 *
 * @param earnedMicros the sum that a first-version root declares, and otherwise zero
 * @param challenger the zero address unless a dispute is open
 */
public record PostedRoot(long index, Word root, long periodEnd, long earnedMicros, long finalAt, Address challenger) {
    public boolean disputed() {
        return !challenger.equals(Address.ZERO);
    }
}
