// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Json;

/**
 * Identifies a zone's escrow.
 *
 * @param zone the hash of the owner's address and the zone's name
 */
public record Pot(long chainId, Address payments, Address token, Word zone) {
    public static Pot parse(String json) {
        return Json.parse("The description of the pot", json, Pot.class);
    }

    /** Returns 2 for a pot of {@code PaymentsV2}. Any other contract counts as the first version, which does not protect customers. */
    public int version() {
        return equals(successor()) ? 2 : 1;
    }

    /** Returns the second-version pot of the same owner, name and token. It may not have been opened. */
    public Pot successor() {
        return new Pot(chainId, PoolContract.addressFor(token), token, zone);
    }

    public String toJson() {
        return Json.tree(this).toString();
    }
}
