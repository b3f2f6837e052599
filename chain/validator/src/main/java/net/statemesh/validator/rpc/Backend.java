// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.Map;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;
import org.jspecify.annotations.Nullable;

/** The node as the RPC server uses it. Implementations must be thread-safe. */
public interface Backend {
    KeyValueStore store();

    /** Returns an engine for the calling thread only. */
    Engine engine();

    TransactionPool pool();

    /**
     * Submits a signed transaction that was decoded from {@code encoded}. It verifies the signature; the caller checks
     * the size, the gas limit and the minimum fee.
     */
    void submit(Transaction transaction, Bytes encoded) throws InvalidTransactionException, RefusedTransactionException;

    /** Returns the next block's base fee, in wei per gas. */
    Word nextBaseFee();

    Word leastBaseFee();

    default long blockGasLimit() {
        return Ledger.headOf(store()).gasLimit();
    }

    /** Returns the time of this node, in seconds since 1970. */
    default long nowSeconds() {
        return System.currentTimeMillis() / 1000;
    }

    boolean isBehind();

    /** Returns the highest block that a peer claims to have. */
    long highestBlock();

    int peerCount();

    void listen(BlockListener listener);

    /** Returns the result of {@code statemesh_status}, in display order. */
    Map<String, Object> status();

    /**
     * Returns the quorum certificate of a block as {@code statemesh_getCertificate} shows it, or null if the node has
     * none. A miss may start collecting the signatures, so a later call can succeed.
     */
    default @Nullable Map<String, Object> certificate(long block) {
        return null;
    }
}
