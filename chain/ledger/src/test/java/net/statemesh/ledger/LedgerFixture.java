// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.BlockPlan;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.Table;
import org.junit.jupiter.api.BeforeEach;

/** A chain without fees that has one sender and one contract, and a model of the state that each of its blocks must leave. */
abstract class LedgerFixture {
    static final SigningKey KEY = SigningKey.of(Word.of(42));
    static final Address CONTRACT = new Address(0, 0, 0xaa);
    static final int SLOTS = 6;
    static final int BLOCKS = 12;
    static final long BLOCK_GAS = 400_000;
    static final long CHAIN_ID = 7;

    /** Stores the second word of its input in the slot named by the first, and emits an empty log. */
    private static final Bytes CODE = Bytes.ofHex("6020355f35555f5fa0");

    private static final long WEALTH = 1_000_000;
    private static final long SEED = 1;

    final InMemoryStore store = new InMemoryStore();
    final Engine engine = new Engine(
            CHAIN_ID,
            new SenderChecks(CHAIN_ID, false, SignatureRecovery.fastest()),
            Precompiles.none(),
            new CodeCache(1 << 20));
    /** The expected state after each block, starting with the genesis. */
    final List<InMemoryWorldState> expected = new ArrayList<>();

    Ledger ledger;

    private final Random random = new Random(SEED);
    private final Map<Address, Long> balances = new HashMap<>(Map.of(KEY.address(), WEALTH));
    private final Map<Word, Word> slots = new HashMap<>(Map.of(Word.ZERO, Word.of(9)));
    private long nonce;

    @BeforeEach
    void open() throws WrongChainException {
        ledger = Ledger.open(store, engine, genesis(WEALTH));
        expected.add(model());
    }

    static Genesis genesis(long wealth) {
        Map<Address, Genesis.Allocation> accounts = Map.of(
                KEY.address(),
                Genesis.Allocation.balance(Word.of(wealth)),
                CONTRACT,
                new Genesis.Allocation(1, Word.ZERO, CODE, Map.of(Word.ZERO, Word.of(9))));
        return new Genesis(CHAIN_ID, 0, BLOCK_GAS, Word.ZERO, Bytes.EMPTY, 0, accounts, List.of());
    }

    final Ledger reopen() throws WrongChainException {
        return Ledger.open(store, engine, genesis(WEALTH));
    }

    /** The account that first receives money in this block. */
    static Address recipient(long block) {
        return new Address(0, 1, block);
    }

    /** Pays a new account, and sets, overwrites or clears three slots. */
    final ExecutedBlock appendRandomBlock() throws InvalidTransactionException {
        Address recipient = recipient(ledger.head().number() + 1);
        long amount = random.nextLong(1, 100);
        balances.merge(KEY.address(), -amount, Long::sum);
        balances.put(recipient, amount);
        List<SignedTransaction> transactions =
                new ArrayList<>(List.of(signed(nonce++, recipient, amount, Bytes.EMPTY)));
        for (int write = 0; write < 3; write++) {
            Word slot = Word.of(random.nextInt(SLOTS));
            Word value = Word.of(random.nextInt(3));
            slots.put(slot, value);
            transactions.add(signed(nonce++, CONTRACT, 0, input(slot, value)));
        }
        expected.add(model());
        return append(transactions);
    }

    final List<ExecutedBlock> appendRandomBlocks() throws InvalidTransactionException {
        List<ExecutedBlock> blocks = new ArrayList<>();
        while (blocks.size() < BLOCKS) {
            blocks.add(appendRandomBlock());
        }
        return blocks;
    }

    final ExecutedBlock append(List<SignedTransaction> transactions) {
        return ledger.append(plan(transactions), _ -> true, (_, _) -> {});
    }

    final BlockPlan plan(List<SignedTransaction> transactions) {
        return new BlockPlan(
                ledger.head().number() + 1,
                Address.ZERO,
                BLOCK_GAS,
                Word.ZERO,
                Word.ZERO,
                Bytes.EMPTY,
                List.of(),
                transactions);
    }

    /** Its gas limit is a quarter of a block's. */
    final SignedTransaction signed(long number, Address to, long value, Bytes data) throws InvalidTransactionException {
        TransactionDraft draft = new TransactionDraft(
                CHAIN_ID, number, Word.ZERO, Word.ZERO, BLOCK_GAS / 4, Optional.of(to), Word.of(value), data);
        return SignedTransaction.read(draft.sign(KEY), engine.checks());
    }

    static Bytes input(Word slot, Word value) {
        return Bytes.wrap(ByteBuffer.allocate(2 * Word.BYTES)
                .put(slot.toBytes())
                .put(value.toBytes())
                .array());
    }

    private InMemoryWorldState model() {
        InMemoryWorldState world = new InMemoryWorldState();
        balances.forEach((address, wei) -> world.putAccount(
                address, new Account(address.equals(KEY.address()) ? nonce : 0, Word.of(wei), Keccak256.EMPTY)));
        world.putAccount(CONTRACT, new Account(1, Word.ZERO, Keccak256.hash(CODE.shared())));
        slots.forEach((slot, value) -> world.putStorage(CONTRACT, slot, value));
        return world;
    }

    /** Every entry of these tables. */
    final Map<String, String> contents(Table... tables) {
        Map<String, String> entries = new TreeMap<>();
        for (Table table : tables) {
            store.scan(table, new byte[0], null, (key, value) -> {
                entries.put(
                        table + " " + HexFormat.of().formatHex(key),
                        HexFormat.of().formatHex(value));
                return true;
            });
        }
        return entries;
    }
}
