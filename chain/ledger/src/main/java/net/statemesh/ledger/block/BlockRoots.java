// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.evm.trie.ListRoot;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** The header fields that commit to a block's transactions and receipts. */
public record BlockRoots(Word transactions, Word receipts, Bytes logsBloom) {
    public static BlockRoots of(List<SignedTransaction> transactions, List<Receipt> receipts) {
        Bloom.Hashes hashes = new Bloom.Hashes();
        Bloom all = new Bloom();
        List<byte[]> encodedReceipts = new ArrayList<>(receipts.size());
        for (int i = 0; i < receipts.size(); i++) {
            Bloom bloom = receipts.get(i).bloom(hashes);
            all.add(bloom);
            encodedReceipts.add(receipts.get(i)
                    .consensusForm(transactions.get(i).transaction().type(), bloom));
        }
        return new BlockRoots(
                ListRoot.of(transactions.stream()
                        .map(transaction -> transaction.encoded().shared())
                        .toList()),
                ListRoot.of(encodedReceipts),
                all.toBytes());
    }

    /** Returns the receipts in their consensus encoding (EIP-2718). */
    public static List<byte[]> consensusReceipts(List<SignedTransaction> transactions, List<Receipt> receipts) {
        return IntStream.range(0, receipts.size())
                .mapToObj(i -> {
                    Receipt receipt = receipts.get(i);
                    return receipt.consensusForm(
                            transactions.get(i).transaction().type(), receipt.bloom());
                })
                .toList();
    }
}
