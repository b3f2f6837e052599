// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.util.Map;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;

/**
 * A change of rules. It takes effect at the start of its block, before the system calls, and holds for all later blocks.
 *
 * @param code new code by account; storage and balances stay
 */
public record Upgrade(Fork fork, Map<Address, Bytes> code) {
    public Upgrade {
        code = Map.copyOf(code);
    }
}
