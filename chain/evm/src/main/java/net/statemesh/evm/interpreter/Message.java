// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.Optional;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * The outermost call of a transaction.
 *
 * @param to empty to create a contract
 * @param input the call data or init code
 * @param senderNonce the transaction's nonce, which determines a created contract's address
 */
public record Message(Address sender, Optional<Address> to, Word value, Bytes input, long gas, long senderNonce) {}
