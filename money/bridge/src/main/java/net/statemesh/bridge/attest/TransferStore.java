// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.attest;

import java.util.List;
import java.util.Optional;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.evm.type.Word;

/**
 * What an attester has verified in one direction. Implementations are thread-safe, and writes are atomic and durable.
 */
public interface TransferStore {
    /**
     * How far the attester has come.
     *
     * @param count the number of stored transfers
     * @param block a finalized block through which no transfer is missing, or 0
     */
    record Progress(long count, long block, Word blockHash) {
        public static final Progress NONE = new Progress(0, 0, Word.ZERO);
    }

    Progress progress();

    /** Returns a transfer whose ID is below the count. */
    Transfer get(long id);

    void append(List<Transfer> transfers, Progress progress);

    /** Stops the attester until its operator intervenes. */
    void halt(String reason);

    Optional<String> haltReason();
}
