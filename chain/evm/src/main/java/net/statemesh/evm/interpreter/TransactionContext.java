// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * The transaction values that code can read.
 *
 * @param gasPrice the effective price, in wei per gas
 * @param blobHashes versioned hashes (EIP-4844)
 */
public record TransactionContext(Address origin, Word gasPrice, List<Word> blobHashes) {
    public TransactionContext {
        blobHashes = List.copyOf(blobHashes);
    }
}
