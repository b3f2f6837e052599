// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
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

    /** Returns 2 for a pot of {@code PaymentsV2}. Any other contract is called like the first version, whatever its code is. */
    public int version() {
        return equals(successor()) ? 2 : 1;
    }

    /** Throws unless the contract's address proves the bytecode of one of the two versions. Nothing may give it tokens otherwise. */
    public void requireKnownCode() {
        if (version() != 2 && !payments.equals(PaymentsContract.firstVersionAddress(token))) {
            throw PaymentErrors.error(
                    PaymentErrors.UNSAFE_CONTRACT,
                    "Nothing was sent, because the code of the payments contract " + payments
                            + " is not known, and it could keep the money. For the token " + token
                            + ", the accepted contract is " + successor().payments() + ".",
                    "use another zone or route, or ask its owner to move to that contract");
        }
    }

    /** Throws unless this is a proven pot of the second version. */
    public void requireSafeForDeposits() {
        requireKnownCode();
        if (version() != 2) {
            throw PaymentErrors.error(
                    PaymentErrors.UNSAFE_CONTRACT,
                    "Nothing was sent, because the pot is of the first version, from which a dishonest zone can take all deposits.",
                    "ask the zone's owner to run: statemesh settlement migrate");
        }
    }

    /** Returns the second-version pot of the same owner, name and token. It may not have been opened. */
    public Pot successor() {
        return new Pot(chainId, PoolContract.addressFor(token), token, zone);
    }

    public String toJson() {
        return Json.tree(this).toString();
    }
}
