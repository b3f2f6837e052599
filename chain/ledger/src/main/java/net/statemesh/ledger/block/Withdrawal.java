// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Address;

/**
 * An amount credited to an account after a block's transactions (EIP-4895). StateMesh's own blocks have none.
 *
 * @param index the position among all withdrawals of the chain
 * @param validator the validator's index on Ethereum's beacon chain
 * @param amountGwei unsigned
 */
public record Withdrawal(long index, long validator, Address address, long amountGwei) {
    static final int BYTES = 3 * Long.BYTES + Address.BYTES;

    public void encode(RlpWriter out) {
        out.list(new RlpWriter()
                .number(index)
                .number(validator)
                .text(address.toBytes())
                .number(amountGwei));
    }
}
