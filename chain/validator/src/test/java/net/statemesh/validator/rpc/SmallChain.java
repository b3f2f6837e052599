// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Genesis;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrade;
import net.statemesh.ledger.execution.BlockPlan;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.pool.Accounts;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;

/** A chain in memory that makes a block when a test says so, and its RPC. */
final class SmallChain implements Backend {
    static final long CHAIN_ID = 7;
    static final SigningKey OWNER = SigningKey.of(Word.of(1_001));
    static final SigningKey GUEST = SigningKey.of(Word.of(1_002));
    static final Word GWEI = Word.of(1_000_000_000);
    static final long GAS_LIMIT = 30_000_000;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Precompiles PRECOMPILES = EthereumPrecompiles.cancun();
    private static final Word RICH = Word.ofHex("d3c21bcecceda1000000");

    private final KeyValueStore store = new InMemoryStore();
    private final SenderChecks checks = new SenderChecks(CHAIN_ID, false, SignatureRecovery.fastest());
    private final TransactionPool pool;
    private final List<BlockListener> listeners = new ArrayList<>();
    final Ledger ledger;
    final Dispatcher dispatcher;

    /** With these contracts from the start, each a program in hex. */
    SmallChain(Map<Address, String> contracts) throws Exception {
        this(contracts, Dispatcher.Limits.DEFAULT);
    }

    SmallChain(Map<Address, String> contracts, Dispatcher.Limits limits) throws Exception {
        this(contracts, limits, PoolLimits.DEFAULT);
    }

    SmallChain(Map<Address, String> contracts, Dispatcher.Limits limits, PoolLimits poolLimits) throws Exception {
        pool = new TransactionPool(poolLimits, Accounts.of(store));
        Map<Address, Genesis.Allocation> accounts = new HashMap<>();
        accounts.put(OWNER.address(), Genesis.Allocation.balance(RICH));
        accounts.put(GUEST.address(), Genesis.Allocation.balance(RICH));
        contracts.forEach((address, code) ->
                accounts.put(address, Genesis.Allocation.contract(Word.of(5), Bytes.ofHex(code.replace(" ", "")))));
        ledger = Ledger.open(
                store, engine(), new Genesis(CHAIN_ID, 1_000, GAS_LIMIT, GWEI, Bytes.EMPTY, 0, accounts, List.of()));
        dispatcher = new Dispatcher(this, CHAIN_ID, "test", method -> true, limits);
    }

    /** The next block, with what waits. */
    ExecutedBlock block(SystemCall... calls) {
        return block(UnaryOperator.identity(), List.of(calls));
    }

    ExecutedBlock upgrade(Map<Address, Bytes> code, SystemCall... calls) {
        return block(plan -> plan.with(new Upgrade(Fork.OSAKA, code)), List.of(calls));
    }

    private ExecutedBlock block(UnaryOperator<BlockPlan> change, List<SystemCall> calls) {
        List<SignedTransaction> waiting = new ArrayList<>(pool.content().pending());
        waiting.sort(Comparator.comparingLong(SignedTransaction::nonce));
        BlockPlan plan = new BlockPlan(
                ledger.head().timestampSeconds() + 1,
                Address.ZERO,
                GAS_LIMIT,
                GWEI,
                Word.of(9),
                Bytes.EMPTY,
                calls,
                waiting);
        ExecutedBlock block = ledger.append(change.apply(plan), any -> true, (executed, writes) -> {});
        pool.included(block.transactions());
        listeners.forEach(each -> each.appended(block));
        return block;
    }

    /** A signed transaction with the sender's next nonce, on its way. */
    String send(SigningKey from, Optional<Address> to, long gas, long tipGwei, String data) throws Exception {
        Word tip = Word.of(tipGwei * 1_000_000_000);
        Bytes signed = new TransactionDraft(
                        CHAIN_ID,
                        pool.nextNonce(from.address()),
                        tip,
                        tip.plus(GWEI),
                        gas,
                        to,
                        Word.ZERO,
                        Bytes.ofHex(data.replace(" ", "")))
                .sign(from);
        return result("eth_sendRawTransaction", signed.toString()).asText();
    }

    /** The answer to a method's call. */
    JsonNode ask(String method, Object... parameters) throws IOException {
        ObjectNode request = JSON.createObjectNode();
        request.put("jsonrpc", "2.0").put("id", 1).put("method", method);
        request.set("params", JSON.valueToTree(parameters));
        return raw(request.toString());
    }

    JsonNode raw(String request) throws IOException {
        return JSON.readTree(dispatcher.answer(request.getBytes(StandardCharsets.UTF_8)));
    }

    /** The result; an error is one of the test. */
    JsonNode result(String method, Object... parameters) throws IOException {
        JsonNode answer = ask(method, parameters);
        if (answer.has("error")) {
            throw new AssertionError(method + ": " + answer.get("error"));
        }
        return answer.get("result");
    }

    @Override
    public KeyValueStore store() {
        return store;
    }

    @Override
    public Engine engine() {
        return new Engine(CHAIN_ID, checks, PRECOMPILES, new CodeCache(1 << 20));
    }

    @Override
    public TransactionPool pool() {
        return pool;
    }

    @Override
    public void submit(Transaction transaction, Bytes encoded)
            throws InvalidTransactionException, RefusedTransactionException {
        pool.add(SignedTransaction.of(transaction, encoded, checks), 0, true);
    }

    @Override
    public Word nextBaseFee() {
        return GWEI;
    }

    @Override
    public Word leastBaseFee() {
        return GWEI;
    }

    @Override
    public boolean isBehind() {
        return false;
    }

    @Override
    public long highestBlock() {
        return ledger.head().number();
    }

    @Override
    public int peerCount() {
        return 0;
    }

    @Override
    public void listen(BlockListener listener) {
        listeners.add(listener);
    }

    @Override
    public Map<String, Object> status() {
        return Map.of();
    }
}
