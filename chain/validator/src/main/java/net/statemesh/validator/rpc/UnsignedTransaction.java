// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.List;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.transaction.AccessListEntry;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * A transaction that lacks only its signature.
 *
 * @param tip the maximum priority fee, in wei per gas
 * @param most the maximum fee, in wei per gas
 */
record UnsignedTransaction(
        long chainId, TransactionType type, long nonce, Word tip, Word most, long gas, CallRequest request) {

    private static final byte[] NOTHING = {};

    /** Encodes it with an all-zero signature, as geth does. */
    Bytes encoded() {
        RlpWriter fields = new RlpWriter();
        if (type != TransactionType.LEGACY) {
            fields.number(chainId);
        }
        fields.number(nonce);
        if (type.hasDynamicFee()) {
            fields.number(tip);
        }
        fields.number(most)
                .number(gas)
                .text(request.to().map(Address::toBytes).orElse(NOTHING))
                .number(request.value())
                .text(request.data().shared());
        if (type != TransactionType.LEGACY) {
            fields.list(accessList(request.accessList()));
        }
        if (type == TransactionType.SET_CODE) {
            RlpWriter authorizations = new RlpWriter();
            request.authorizations().forEach(each -> each.encode(authorizations));
            fields.list(authorizations);
        }
        return Bytes.wrap(type.envelope(fields.number(0).number(0).number(0).toList()));
    }

    private static RlpWriter accessList(List<AccessListEntry> entries) {
        RlpWriter list = new RlpWriter();
        for (AccessListEntry entry : entries) {
            RlpWriter slots = new RlpWriter();
            entry.slots().forEach(slot -> slots.text(slot.toBytes()));
            list.list(new RlpWriter().text(entry.address().toBytes()).list(slots));
        }
        return list;
    }
}
