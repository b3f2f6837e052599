// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.time.Instant;
import java.util.Optional;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * The MESH that is locked for a node key's application to a zone.
 *
 * @param returnableAt the chain time from which the payer can withdraw it; empty until the payer gives notice or the zone revokes the key
 */
public record Bond(Address payer, Word amountWei, Optional<Instant> returnableAt) {
    /** A zone must accept only such a bond, because any other could be withdrawn before the node is admitted. */
    public boolean isLocked() {
        return returnableAt.isEmpty();
    }

    public boolean isReturnable(Instant chainTime) {
        return returnableAt.filter(time -> !time.isAfter(chainTime)).isPresent();
    }
}
