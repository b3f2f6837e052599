// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.client.Amounts;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.join.EnrollmentErrors;

/** The accounts that pay for joining an open zone. The node stores only the operator's key. Pure. */
record JoinAccounts(SigningKey operator, Optional<SigningKey> owner) {
    /** 0.1 MESH pays for the bond's transactions, and for the proofs before the first reward. */
    private static final BigInteger GAS_RESERVE_WEI = BigInteger.TEN.pow(17);

    static JoinAccounts of(Optional<SigningKey> operator, Optional<SigningKey> owner) {
        SigningKey stored = operator.orElseThrow(() -> EnrollmentErrors.error(
                JoinErrors.NO_FUNDS,
                "no key was given to pay " + (owner.isEmpty() ? "the bond" : "for the tower")
                        + "; nothing was changed.",
                "add --operator-key FILE",
                "to create a key, which you must then fund: statemesh chain keys new FILE"));
        if (owner.filter(key -> key.address().equals(stored.address())).isPresent()) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.INVALID,
                    "--owner-key is the operator key, which the node stores.",
                    "use two different keys, or leave out --owner-key");
        }
        return new JoinAccounts(stored, owner);
    }

    SigningKey payer() {
        return owner.orElse(operator);
    }

    /** @param bondWei the part of the bond that is not locked yet */
    void requireFunds(BigInteger bondWei, BigInteger towerWei, Function<Address, BigInteger> balances) {
        BigInteger gas = bondWei.signum() > 0 ? GAS_RESERVE_WEI : BigInteger.ZERO;
        if (owner.isEmpty()) {
            require(operator, "the bond, the tower", bondWei.add(towerWei).add(gas), balances);
        } else {
            require(owner.get(), "the bond", bondWei.add(gas), balances);
            require(operator, "the tower", towerWei.add(gas), balances);
        }
    }

    private static void require(
            SigningKey key, String purpose, BigInteger needed, Function<Address, BigInteger> balances) {
        BigInteger balance = balances.apply(key.address());
        if (balance.compareTo(needed) < 0) {
            throw EnrollmentErrors.error(
                    JoinErrors.NO_FUNDS,
                    "the account " + key.address() + " has " + Amounts.text(balance) + "; " + purpose + " and gas need "
                            + Amounts.text(needed) + ".",
                    "send it more than " + Amounts.text(needed.subtract(balance)) + ", then run the command again");
        }
    }
}
