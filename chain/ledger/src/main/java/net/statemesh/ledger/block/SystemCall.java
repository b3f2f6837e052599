// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.rlp.RlpException;
import net.statemesh.evm.rlp.RlpItem;
import net.statemesh.evm.rlp.RlpReader;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * A call that the protocol itself makes before a block's transactions. It pays no fee.
 *
 * @param minted the wei that are minted and sent as the call's value
 */
public record SystemCall(Address to, Word minted, Bytes input) {
    /** The sender of system calls, for which no key is known. */
    public static final Address CALLER = Address.ofHex("fffffffffffffffffffffffffffffffffffffffe");

    /** The fixed gas limit of a call. It suffices to seal an epoch, whatever users have done. */
    public static final long GAS = 1_000_000_000;

    /**
     * Returns the unsigned transaction that stands for this call in a block. Its nonce is the block number and its r is the index of the call,
     * which makes its hash unique. Its s is zero, so no node accepts it from a client or a peer.
     */
    public SignedTransaction asTransaction(long chainId, long block, int index) {
        Bytes encoded = new TransactionDraft(chainId, block, Word.ZERO, Word.ZERO, 0, Optional.of(to), minted, input)
                .with(new SigningKey.Signature(0, Word.of(index), Word.ZERO));
        try {
            return new SignedTransaction(TransactionReader.read(encoded), encoded, CALLER);
        } catch (InvalidTransactionException e) {
            throw new IllegalStateException("a system transaction is malformed", e);
        }
    }

    /** Returns the index, among the calls of its block, of the call for which a system transaction stands. */
    public static int indexOf(SignedTransaction system) {
        return (int) system.transaction().r().w0();
    }

    static byte[] encode(List<SystemCall> calls) {
        RlpWriter list = new RlpWriter();
        for (SystemCall call : calls) {
            list.list(
                    new RlpWriter().text(call.to.toBytes()).number(call.minted).text(call.input.shared()));
        }
        return list.toList();
    }

    static List<SystemCall> decode(byte[] encoded) {
        List<SystemCall> calls = new ArrayList<>();
        try {
            if (RlpReader.decode(encoded) instanceof RlpItem.Sequence(List<RlpItem> items)) {
                for (RlpItem item : items) {
                    if (item instanceof RlpItem.Sequence(List<RlpItem> f)
                            && f.get(0) instanceof RlpItem.Text to
                            && f.get(1) instanceof RlpItem.Text minted
                            && f.get(2) instanceof RlpItem.Text input) {
                        calls.add(new SystemCall(
                                Address.read(to.value().shared(), 0),
                                Word.ofBytes(minted.value().shared()),
                                input.value()));
                    }
                }
            }
        } catch (RlpException e) {
            throw new IllegalStateException("the store has a system call that is damaged", e);
        }
        return calls;
    }
}
