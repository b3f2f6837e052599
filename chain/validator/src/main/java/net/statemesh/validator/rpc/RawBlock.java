// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.List;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.Withdrawal;

/** Encodes a block in Ethereum's RLP format: header, transactions, uncles and withdrawals. */
final class RawBlock {
    private RawBlock() {}

    static byte[] encode(Header header, List<SignedTransaction> transactions, List<Withdrawal> withdrawals) {
        RlpWriter list = new RlpWriter();
        RlpWriter withdrawn = new RlpWriter();
        withdrawals.forEach(each -> each.encode(withdrawn));
        for (SignedTransaction each : transactions) {
            byte[] bytes = each.encoded().shared();
            if (each.transaction().type() == TransactionType.LEGACY) {
                list.encoded(bytes);
            } else {
                list.text(bytes);
            }
        }
        return new RlpWriter()
                .encoded(header.encode())
                .list(list)
                .list(new RlpWriter())
                .list(withdrawn)
                .toList();
    }
}
