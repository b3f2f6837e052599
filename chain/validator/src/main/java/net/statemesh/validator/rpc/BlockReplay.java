// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.List;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.BlockExecution;
import net.statemesh.ledger.execution.Engine;
import org.jspecify.annotations.Nullable;

/** Runs a block again, on the state before it, with somebody watching. */
final class BlockReplay {
    /** Looks at a transaction; it has to run it once. */
    @FunctionalInterface
    interface Visitor {
        void visit(SignedTransaction transaction, Execution execution);
    }

    private final Engine engine;
    private final ChainView chain;
    private final Header header;
    private final Header parent;

    BlockReplay(Engine engine, ChainView chain, Header header) {
        this.engine = engine;
        this.chain = chain;
        this.header = header;
        Header before = chain.byNumber(header.number() - 1);
        if (before == null) {
            throw new IllegalStateException("block " + (header.number() - 1) + " is missing");
        }
        parent = before;
    }

    /** The state before a transaction, and the means to run it. */
    final class Execution {
        final Journal journal;
        private final BlockContext context;
        private final SignedTransaction transaction;

        Execution(Journal journal, BlockContext context, SignedTransaction transaction) {
            this.journal = journal;
            this.context = context;
            this.transaction = transaction;
        }

        TransactionResult run(@Nullable Tracer tracer) {
            try {
                return new BlockExecution(engine, journal, context, tracer).trace(transaction);
            } catch (InvalidTransactionException e) {
                throw new IllegalStateException("a block has a transaction that it cannot contain", e);
            }
        }
    }

    /** Shows all transactions, or the one at this place. */
    void run(@Nullable Integer only, Visitor visitor) throws RpcException {
        Journal journal = new Journal(chain.state(parent));
        BlockContext context = BlockExecution.context(engine, header, chain::hash);
        new BlockExecution(engine, journal, context, null)
                .begin(header.parentBeaconRoot(), BlockStore.systemCalls(chain.reading(), header.number()));
        List<SignedTransaction> transactions = BlockStore.transactions(chain.reading(), header.number());
        for (int i = 0; i < transactions.size() && (only == null || i <= only); i++) {
            Execution execution = new Execution(journal, context, transactions.get(i));
            if (only == null || i == only) {
                visitor.visit(transactions.get(i), execution);
            } else {
                execution.run(null);
            }
        }
    }
}
