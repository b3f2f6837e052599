// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.evm.TransactionExecutor;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.Creations;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.IntrinsicGas;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.execution.BlockHashHistory;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.state.StoredWorld;
import org.jspecify.annotations.Nullable;

/**
 * Runs a transaction on the state after a block, without storing anything. Runs do not see each other's changes. It is
 * confined to its engine's thread and its view's lifetime.
 */
final class Simulation {
    /** Bounds the cost of one call, unless the block gas limit is higher. */
    private static final long MAX_GAS = 50_000_000;

    private static final long TRANSFER_GAS = 21_000;

    /** An estimate stops refining after it has executed this much gas. */
    private static final long MAX_SEARCH_GAS = 1_000_000_000;

    private final Engine engine;
    private final Header block;
    private final StoredWorld world;
    private BlockContext context;

    /** Runs on the state after a block, with the number and the time of that block. */
    Simulation(Engine engine, ChainView chain, Header block) throws RpcException {
        this.engine = engine;
        this.block = block;
        world = chain.state(block);
        context = chain.context(engine, block);
    }

    /**
     * Simulates the next block, in which a transaction that is sent now would run. Its time is always later than the
     * head's, because many contracts do extra work once per timestamp.
     */
    static Simulation ofNextBlock(Backend backend, ChainView chain) throws RpcException {
        Simulation next = new Simulation(backend.engine(), chain, chain.head());
        BlockContext head = next.context;
        // A client may have taken its price from either block.
        Word baseFee = Collections.min(List.of(head.baseFee(), backend.nextBaseFee()));
        next.context = new BlockContext(
                head.number() + 1,
                Math.max(head.timestampSeconds() + 1, backend.nowSeconds()),
                head.coinbase(),
                head.gasLimit(),
                baseFee,
                head.prevRandao(),
                head.blobBaseFee(),
                head.chainId(),
                head.blockHash(),
                head.fork());
        Journal journal = new Journal(next.world);
        BlockHashHistory.record(journal, next.context);
        journal.commit();
        return next;
    }

    /** Returns the accounts that are warm without an access list. */
    Set<Address> warmAccounts(CallRequest request) {
        Set<Address> warm =
                new HashSet<>(engine.precompiles().in(context.fork()).addresses());
        warm.add(request.from());
        long nonce = world.accountOrEmpty(request.from()).nonce();
        warm.add(request.to().orElseGet(() -> Creations.addressOf(request.from(), nonce)));
        return warm;
    }

    /** Refuses a request that the block's fork does not allow. */
    void requireValid(CallRequest request, long gas) throws RpcException {
        try {
            SenderChecks.checkFork(transaction(request, gas), context.fork());
        } catch (InvalidTransactionException e) {
            throw Refusals.of(e);
        }
    }

    /** Applies the state overrides at {@code index} and the block overrides that follow them. */
    Simulation with(Arguments arguments, int index) throws RpcException {
        Optional<JsonNode> accounts = arguments.optional(index);
        if (accounts.isPresent()) {
            StateOverrides.apply(accounts.get(), index, world);
        }
        Optional<JsonNode> own = arguments.optional(index + 1);
        if (own.isPresent()) {
            context = BlockOverrides.apply(own.get(), index + 1, context);
        }
        return this;
    }

    /** A request without a price sees a base fee of zero. */
    private BlockContext contextFor(CallRequest request, long gas) {
        Word baseFee = request.price().isPresent() ? context.baseFee() : Word.ZERO;
        return new BlockContext(
                context.number(),
                context.timestampSeconds(),
                context.coinbase(),
                Math.max(context.gasLimit(), gas),
                baseFee,
                context.prevRandao(),
                context.blobBaseFee(),
                context.chainId(),
                context.blockHash(),
                context.fork());
    }

    private Transaction transaction(CallRequest request, long gas) {
        return request.transaction(
                engine.chainId(), gas, world.accountOrEmpty(request.from()).nonce());
    }

    TransactionResult run(CallRequest request, long gas, @Nullable Tracer tracer) throws RpcException {
        Journal journal = new Journal(world);
        Transaction transaction = transaction(request, gas);
        try {
            requireIntrinsicGas(transaction);
            return new TransactionExecutor(
                            journal,
                            contextFor(request, gas),
                            engine.checks(),
                            engine.precompiles(),
                            engine.codes(),
                            tracer)
                    .simulate(transaction, request.from());
        } catch (InvalidTransactionException e) {
            throw Refusals.of(e);
        }
    }

    static void requireIntrinsicGas(Transaction transaction) throws InvalidTransactionException {
        long intrinsic = IntrinsicGas.of(transaction);
        if (transaction.gasLimit() < intrinsic) {
            throw new InvalidTransactionException(
                    Rejection.INTRINSIC_GAS_TOO_LOW, "have " + transaction.gasLimit() + ", want " + intrinsic);
        }
    }

    /** Returns the requested gas, capped by the call limit and by what the sender can pay. */
    long gasFor(CallRequest request) throws RpcException {
        long blockGas = Math.max(block.gasLimit(), TRANSFER_GAS);
        long gas = Math.min(request.gas().orElse(blockGas), Math.max(MAX_GAS, blockGas));
        if (request.price().isEmpty()) {
            return gas;
        }
        BigInteger balance = world.accountOrEmpty(request.from()).balance().toBigInteger();
        BigInteger left = balance.subtract(request.value().toBigInteger());
        if (left.signum() < 0) {
            throw new RpcException(
                    RpcException.REFUSED,
                    "insufficient funds for gas * price + value: address " + request.from() + " have " + balance
                            + " want " + request.value().toBigInteger());
        }
        BigInteger payable = left.divide(request.price().get().toBigInteger());
        return payable.bitLength() < Long.SIZE ? Math.min(gas, payable.longValue()) : gas;
    }

    /**
     * Finds the least gas with which the transaction succeeds. The binary search has a bounded cost, so it can return
     * more.
     */
    long estimate(CallRequest request) throws RpcException {
        long high = gasFor(request);
        TransactionResult first = run(request, high, null);
        if (!first.isSuccess()) {
            if (first.halt().filter(HaltReason.OUT_OF_GAS::equals).isPresent()) {
                throw new RpcException(RpcException.REFUSED, "gas required exceeds allowance (" + high + ")");
            }
            throw Reverts.of(first);
        }
        long low = first.gasUsed() - 1; // Refunds come last, so less than the gas used never suffices.
        long guess = Math.min(high, (first.gasUsed() + 2_300) * 64 / 63);
        long used = first.gasUsed();
        while (low + 1 < high
                && used < MAX_SEARCH_GAS
                && !Thread.currentThread().isInterrupted()) {
            long middle = guess > low && guess < high ? guess : low + (high - low) / 2;
            guess = 0;
            used += first.gasUsed();
            if (succeeds(request, middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    private boolean succeeds(CallRequest request, long gas) throws RpcException {
        return gas >= IntrinsicGas.of(transaction(request, gas))
                && run(request, gas, null).isSuccess();
    }
}
