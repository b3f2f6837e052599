// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/**
 * An unsigned transaction.
 *
 * @param to empty for a deployment
 * @param errors decodes the contract's revert data
 */
public record Call(Optional<Address> to, Bytes input, BigInteger wei, Function<String, Optional<String>> errors) {
    public static Call payment(Address to, BigInteger wei) {
        return new Call(Optional.of(to), Bytes.EMPTY, wei, _ -> Optional.empty());
    }
}
