// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.List;
import java.util.Optional;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.BlockExecution;
import net.statemesh.ledger.execution.CallOutcome;
import net.statemesh.ledger.execution.Engine;
import org.jspecify.annotations.Nullable;

/**
 * Re-executes a stored block on its parent's state, for tracing. It serves one request on one thread, and the block
 * must not be the genesis.
 */
final class BlockReplay {
    /** Visits a transaction, and must run its execution exactly once. */
    @FunctionalInterface
    interface Visitor {
        void visit(SignedTransaction transaction, Execution execution);
    }

    private final Engine engine;
    private final ChainView chain;
    private final Header header;
    private final Header parent;
    private final List<SystemCall> calls;

    BlockReplay(Engine engine, ChainView chain, Header header) throws RpcException {
        chain.requireKept(header.number() - 1, header.number());
        this.engine = engine;
        this.chain = chain;
        this.header = header;
        Header before = chain.byNumber(header.number() - 1);
        if (before == null) {
            throw new IllegalStateException("block " + (header.number() - 1) + " is missing");
        }
        parent = before;
        calls = BlockStore.systemCalls(chain.reading(), header.number());
    }

    /** A transaction that is ready to run, with the state before it. */
    final class Execution {
        final Journal journal;
        private final BlockContext context;
        private final SignedTransaction transaction;

        Execution(Journal journal, BlockContext context, SignedTransaction transaction) {
            this.journal = journal;
            this.context = context;
            this.transaction = transaction;
        }

        /** Returns the accounts that signed the authorizations of the transaction. */
        List<Address> authorities() {
            return transaction.transaction().authorizations().stream()
                    .flatMap(each -> engine.checks().authority(each).stream())
                    .toList();
        }

        TransactionResult run(@Nullable Tracer tracer) {
            BlockExecution execution = new BlockExecution(engine, journal, context, tracer);
            if (transaction.isSystem()) {
                CallOutcome outcome = execution.call(calls.get(SystemCall.indexOf(transaction)));
                return new TransactionResult(
                        SystemCall.CALLER,
                        outcome.halt(),
                        0,
                        outcome.output(),
                        outcome.logs(),
                        Optional.empty(),
                        Word.ZERO);
            }
            try {
                return execution.trace(transaction);
            } catch (InvalidTransactionException e) {
                throw new IllegalStateException("a block has a transaction that it cannot contain", e);
            }
        }
    }

    /** Visits all transactions, or only the one at index {@code only}. */
    void run(@Nullable Integer only, Visitor visitor) throws RpcException {
        Journal journal = new Journal(chain.state(parent));
        BlockContext context = chain.context(engine, header);
        BlockExecution untraced = new BlockExecution(engine, journal, context, null);
        untraced.prepare(Upgrades.of(chain.reading(), header.number()));
        untraced.begin(header.parentBeaconRoot(), List.of());
        int nextCall = 0;
        List<SignedTransaction> transactions = BlockStore.transactions(chain.reading(), header.number());
        for (int i = 0; i < transactions.size() && (only == null || i <= only); i++) {
            SignedTransaction transaction = transactions.get(i);
            // Only system calls with logs have a transaction, from Osaka on. The others run in between.
            int callsBefore = transaction.isSystem() ? SystemCall.indexOf(transaction) : calls.size();
            calls.subList(nextCall, callsBefore).forEach(untraced::call);
            nextCall = Math.min(callsBefore + 1, calls.size());
            Execution execution = new Execution(journal, context, transaction);
            if (only == null || i == only) {
                visitor.visit(transaction, execution);
            } else {
                execution.run(null);
            }
        }
    }
}
