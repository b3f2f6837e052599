// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.execution;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import net.statemesh.evm.TransactionExecutor;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.CallResult;
import net.statemesh.evm.interpreter.Machine;
import net.statemesh.evm.interpreter.Message;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.interpreter.TransactionContext;
import net.statemesh.evm.state.AccountState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.transaction.BlobBaseFee;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrade;
import net.statemesh.ledger.block.Withdrawal;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of one block on the EVM. Block building, replays and traces share these steps. It is not thread-safe.
 * A block's order is {@link #prepare}, {@link #begin}, transactions, {@link #end}; the caller commits the journal.
 */
public final class BlockExecution {
    /** The beacon roots contract (EIP-4788), which is called only if the chain has it. */
    private static final Address BEACON_ROOTS = Address.ofHex("000f3df6d732807ef1319fb7b8bb8522d0beac02");

    private static final long BEACON_ROOTS_GAS = 30_000_000;
    private static final BigInteger WEI_IN_GWEI = BigInteger.valueOf(1_000_000_000);

    private final Engine engine;
    private final Journal journal;
    private final BlockContext context;
    private final TransactionExecutor transactions;

    private final @Nullable Tracer tracer;
    private long gasUsed;
    private int logCount;

    public BlockExecution(Engine engine, Journal journal, BlockContext context, @Nullable Tracer tracer) {
        this.engine = engine;
        this.journal = journal;
        this.context = context;
        this.tracer = tracer;
        transactions = new TransactionExecutor(
                journal, context, engine.checks(), engine.precompiles(), engine.codes(), tracer);
    }

    /** The context of a planned block, under the Cancun rules. {@link BlockContext#with} selects others. */
    public static BlockContext context(Engine engine, long number, BlockPlan plan, LongFunction<Word> hashes) {
        return new BlockContext(
                number,
                plan.timestampSeconds(),
                plan.coinbase(),
                plan.gasLimit(),
                plan.baseFee(),
                plan.prevRandao(),
                BlobBaseFee.of(plan.excessBlobGas()),
                engine.chainId(),
                hashes);
    }

    /** The context of a stored block, under the Cancun rules. {@link BlockContext#with} selects others. */
    public static BlockContext context(Engine engine, Header header, LongFunction<Word> hashes) {
        return new BlockContext(
                header.number(),
                header.timestampSeconds(),
                header.coinbase(),
                header.gasLimit(),
                header.baseFee(),
                header.prevRandao(),
                BlobBaseFee.of(header.excessBlobGas()),
                engine.chainId(),
                hashes);
    }

    /** Takes the first step of a block: installs the code of its upgrade, if it has one, and records the hash of its parent. */
    public void prepare(@Nullable Upgrade upgrade) {
        if (upgrade != null) {
            if (upgrade.fork().includes(Fork.OSAKA)) {
                install(BlockHashHistory.ADDRESS, BlockHashHistory.CODE);
            }
            upgrade.code().forEach(this::install);
            journal.endTransaction();
        }
        BlockHashHistory.record(journal, context);
    }

    private void install(Address address, Bytes code) {
        AccountState account = journal.account(address);
        if (account.nonce() == 0) {
            journal.setNonce(account, 1);
        }
        journal.replaceCode(account, code);
    }

    /** Makes the system calls that precede the transactions. */
    public List<CallOutcome> begin(Word parentBeaconRoot, List<SystemCall> calls) {
        if (journal.account(BEACON_ROOTS).hasCode()) {
            call(SystemCall.CALLER, BEACON_ROOTS, Word.ZERO, Bytes.wrap(parentBeaconRoot.toBytes()), BEACON_ROOTS_GAS);
        }
        List<CallOutcome> outcomes = new ArrayList<>();
        for (SystemCall call : calls) {
            outcomes.add(call(call));
        }
        return outcomes;
    }

    public CallOutcome call(SystemCall call) {
        if (!call.minted().isZero()) {
            AccountState caller = journal.account(SystemCall.CALLER);
            journal.setBalance(caller, caller.balance().plus(call.minted()));
        }
        return call(SystemCall.CALLER, call.to(), call.minted(), call.input(), SystemCall.GAS);
    }

    private CallOutcome call(Address from, Address to, Word value, Bytes input, long gas) {
        Machine machine = new Machine(journal, context, engine.precompiles(), engine.codes(), tracer);
        CallResult result = machine.run(
                new Message(from, Optional.of(to), value, input, gas, 0),
                new TransactionContext(from, Word.ZERO, List.of()));
        if (!result.isSuccess() && !value.isZero()) {
            AccountState caller = journal.account(from);
            journal.setBalance(caller, caller.balance().minus(value)); // A failed call burns what was minted for it.
        }
        journal.endTransaction();
        return new CallOutcome(result.halt(), result.output(), result.logs(), result.gasLeft());
    }

    /**
     * Executes the next transaction.
     *
     * @throws InvalidTransactionException if the block cannot include it; the state is then unchanged
     */
    public Receipt execute(SignedTransaction transaction) throws InvalidTransactionException {
        TransactionResult result = trace(transaction);
        return receipt(result.isSuccess(), result.gasUsed(), result.logs());
    }

    Receipt receipt(boolean isSuccess, long gas, List<Log> logs) {
        gasUsed += gas;
        Receipt receipt = new Receipt(isSuccess, gas, gasUsed, logCount, logs);
        logCount += logs.size();
        return receipt;
    }

    /** Executes a transaction and returns its full result instead of a receipt. */
    public TransactionResult trace(SignedTransaction transaction) throws InvalidTransactionException {
        return transactions.execute(transaction.transaction(), transaction.sender());
    }

    /** Credits the withdrawals after the transactions. */
    void end(List<Withdrawal> withdrawals) {
        for (Withdrawal withdrawal : withdrawals) {
            AccountState account = journal.account(withdrawal.address());
            journal.touch(account);
            if (withdrawal.amountGwei() != 0) {
                BigInteger wei = Word.of(withdrawal.amountGwei()).toBigInteger().multiply(WEI_IN_GWEI);
                journal.setBalance(account, account.balance().plus(Word.of(wei)));
            }
        }
        journal.endTransaction();
    }

    long gasUsed() {
        return gasUsed;
    }

    /** Returns whether a transaction exceeds this block's remaining gas but would fit an empty block. */
    static boolean belongsToNextBlock(InvalidTransactionException refusal, SignedTransaction transaction, long limit) {
        return refusal.rejection() == Rejection.GAS_LIMIT_ABOVE_BLOCK
                && Long.compareUnsigned(transaction.transaction().gasLimit(), limit) <= 0;
    }
}
