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

/** What the RPC needs of a node. Any thread may call. */
public interface Backend {
    KeyValueStore store();

    /** A new one, for one thread. */
    Engine engine();

    TransactionPool pool();

    /** Takes a signed transaction, which was read from these bytes. */
    void submit(Transaction transaction, Bytes encoded) throws InvalidTransactionException, RefusedTransactionException;

    /** What a gas costs at least in the next block, in wei. */
    Word nextBaseFee();

    /** What it never falls below. */
    Word leastBaseFee();

    /** The most gas of a block. */
    default long blockGasLimit() {
        return Ledger.headOf(store()).gasLimit();
    }

    /** Returns the time of this node, in seconds since 1970. */
    default long nowSeconds() {
        return System.currentTimeMillis() / 1000;
    }

    boolean isBehind();

    /** The highest block that a peer says it has; the own one when there is none. */
    long highestBlock();

    int peerCount();

    void listen(BlockListener listener);

    /** What {@code statemesh_status} answers, in the order in which it is shown. */
    Map<String, Object> status();

    /** Returns the quorum certificate of a block as {@code statemesh_getCertificate} shows it, or null if the node has none. */
    default @Nullable Map<String, Object> certificate(long block) {
        return null;
    }
}
