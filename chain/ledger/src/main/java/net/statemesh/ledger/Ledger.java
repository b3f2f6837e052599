// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.trie.MerkleTrie;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockRoots;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.BlockBuilder;
import net.statemesh.ledger.execution.BlockExecution;
import net.statemesh.ledger.execution.BlockPlan;
import net.statemesh.ledger.execution.CallOutcome;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.History;
import net.statemesh.ledger.state.StateUndo;
import net.statemesh.ledger.state.StateUpdate;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;

/**
 * Appends, rolls back and prunes the blocks of a chain. A block and its state changes are one atomic write.
 *
 * <p>It is not thread-safe. Other threads read through {@link KeyValueStore#pin} and {@link BlockStore}.
 */
public final class Ledger {
    private static final byte[] HEAD = Keys.of("head");
    private static final byte[] GENESIS = Keys.of("genesis");
    private static final byte[] OLDEST_STATE = Keys.of("oldest-state");
    private static final byte[] OLDEST_BLOCK = Keys.of("oldest-block");
    /** How far back BLOCKHASH looks. */
    private static final int BLOCK_HASHES = 256;
    /** Pruning ends its batch after the block that takes it past this many deletions. */
    private static final int MAX_PRUNED_KEYS = 20_000;

    private final KeyValueStore store;
    private final Engine engine;
    private Header head;

    private Ledger(KeyValueStore store, Engine engine, Header head) {
        this.store = store;
        this.engine = engine;
        this.head = head;
    }

    /**
     * Opens the ledger, and writes the genesis block if the store is empty.
     *
     * @throws WrongChainException if the store has another genesis
     */
    public static Ledger open(KeyValueStore store, Engine engine, Genesis genesis) throws WrongChainException {
        Header known = BlockStore.header(store, 0);
        byte[] fingerprint = genesis.fingerprint().toBytes();
        if (known != null && Arrays.equals(store.get(Table.META, GENESIS), fingerprint)) {
            return new Ledger(store, engine, headOf(store));
        }
        Writes writes = new Writes();
        Header first = first(engine, genesis, writes);
        if (known != null) {
            throw new WrongChainException(known.hash(), first.hash());
        }
        writes.put(Table.META, GENESIS, fingerprint);
        writes.put(Table.META, HEAD, Keys.of(0)).put(Table.META, OLDEST_STATE, Keys.of(0));
        store.write(writes, Durability.POWER);
        return new Ledger(store, engine, first);
    }

    private static Header first(Engine engine, Genesis genesis, Writes writes) {
        StoredWorld world = new StoredWorld(new EmptyStore(), StoredWorld.HEAD);
        genesis.accounts().forEach((address, allocation) -> {
            Bytes code = allocation.code();
            Word codeHash = Keccak256.hash(code.shared());
            if (!code.isEmpty()) {
                world.putCode(codeHash, code);
            }
            world.putAccount(address, new Account(allocation.nonce(), allocation.balance(), codeHash));
            allocation.storage().forEach((slot, value) -> world.putStorage(address, slot, value));
        });
        BlockPlan plan = new BlockPlan(
                genesis.timestampSeconds(),
                Address.ZERO,
                genesis.gasLimit(),
                genesis.baseFee(),
                Word.ZERO,
                genesis.extraData(),
                genesis.calls(),
                List.of());
        if (!genesis.calls().isEmpty()) {
            Journal journal = new Journal(world);
            List<CallOutcome> outcomes = new BlockExecution(
                            engine, journal, BlockExecution.context(engine, 0, plan, number -> Word.ZERO), null)
                    .begin(Word.ZERO, genesis.calls());
            for (int i = 0; i < outcomes.size(); i++) {
                CallOutcome outcome = outcomes.get(i);
                if (outcome.halt().isPresent()) {
                    throw new RefusedGenesisException(
                            genesis.calls().get(i).to(), outcome.halt().get(), outcome.output());
                }
            }
            journal.commit();
        }
        BlockRoots empty = BlockRoots.of(List.of(), List.of());
        Header header = new Header(
                Word.ZERO,
                Address.ZERO,
                StateUpdate.write(world, 0, writes),
                empty.transactions(),
                empty.receipts(),
                empty.logsBloom(),
                genesis.difficulty(),
                0,
                genesis.gasLimit(),
                0,
                genesis.timestampSeconds(),
                genesis.extraData(),
                Word.ZERO,
                genesis.baseFee(),
                MerkleTrie.EMPTY_ROOT,
                0,
                0,
                Word.ZERO);
        BlockStore.write(header, genesis.calls(), List.of(), List.of(), writes);
        return header;
    }

    /** Returns the latest block's header. The store must not be empty. */
    public static Header headOf(Reading reading) {
        byte[] number = reading.get(Table.META, HEAD);
        Header head = number == null ? null : BlockStore.header(reading, Keys.number(number, 0));
        if (head == null) {
            throw new IllegalStateException("the store has lost its newest block");
        }
        return head;
    }

    /** Returns the oldest block whose state can still be read. */
    public static long oldestState(Reading reading) {
        byte[] number = reading.get(Table.META, OLDEST_STATE);
        return number == null ? 0 : Keys.number(number, 0);
    }

    /** Returns the block from which on all blocks are stored. Block 0 is always stored. */
    public static long oldestBlock(Reading reading) {
        byte[] number = reading.get(Table.META, OLDEST_BLOCK);
        return number == null ? 0 : Keys.number(number, 0);
    }

    public Header head() {
        return head;
    }

    /**
     * Executes the plan and, if {@code isWanted} accepts the block, stores it atomically with the writes that
     * {@code also} adds. A power failure can lose it.
     */
    public ExecutedBlock append(
            BlockPlan plan, Predicate<ExecutedBlock> isWanted, BiConsumer<ExecutedBlock, Writes> also) {
        Writes writes = new Writes();
        ExecutedBlock block = BlockBuilder.build(engine, store, head.number() + 1, plan, this::hash, writes);
        if (!isWanted.test(block)) {
            return block;
        }
        writes.put(Table.META, HEAD, Keys.of(block.header().number()));
        also.accept(block, writes);
        store.write(writes, Durability.PROCESS);
        head = block.header();
        return block;
    }

    /**
     * Makes a system call on the latest state, discards its changes, and returns its output.
     *
     * @throws IllegalArgumentException if the call fails
     */
    public Bytes ask(Address contract, Bytes input) {
        Journal journal = new Journal(new StoredWorld(store, StoredWorld.HEAD));
        BlockContext context =
                BlockExecution.context(engine, head, this::hash).with(Upgrades.forkAt(store, head.number()));
        CallOutcome outcome = new BlockExecution(engine, journal, context, null)
                .begin(head.parentBeaconRoot(), List.of(new SystemCall(contract, Word.ZERO, input)))
                .getFirst();
        if (outcome.halt().isPresent()) {
            throw new IllegalArgumentException("the call to " + contract + " with " + input + " failed: "
                    + outcome.halt().get());
        }
        return outcome.output();
    }

    private Word hash(long number) {
        return hash(store, number);
    }

    public static Word hash(Reading reading, long number) {
        return stored(reading, number).hash();
    }

    private static Header stored(Reading reading, long number) {
        Header header = BlockStore.header(reading, number);
        if (header == null) {
            throw new IllegalStateException("the store has lost block " + number);
        }
        return header;
    }

    /** Rolls back the latest block in one durable write that includes {@code together}. */
    public void removeHead(Writes together) {
        Header parent = BlockStore.header(store, head.number() - 1);
        if (parent == null || head.number() <= oldestState(store)) {
            throw new IllegalStateException("the state before block " + head.number() + " is no longer available");
        }
        Word root = StateUndo.write(store, head.number(), together);
        if (!root.equals(parent.stateRoot())) {
            throw new IllegalStateException("rolling back block " + head.number() + " leads to the state root " + root
                    + "; block " + parent.number() + " has " + parent.stateRoot());
        }
        BlockStore.remove(store, head, together);
        Upgrades.remove(store, head.number(), together);
        together.put(Table.META, HEAD, Keys.of(parent.number()));
        store.write(together, Durability.POWER);
        head = parent;
    }

    /** Prunes at most {@code most} of the oldest states before {@code block}. Rollback cannot reach them afterwards. */
    public void forgetStatesBefore(long block, int most) {
        long oldest = oldestState(store);
        long last = Math.min(Math.min(block, head.number()), oldest + most);
        if (last <= oldest) {
            return;
        }
        Writes writes = new Writes();
        for (long each = oldest + 1; each <= last; each++) {
            History.forget(store, each, writes);
        }
        writes.put(Table.META, OLDEST_STATE, Keys.of(last));
        store.write(writes, Durability.PROCESS);
    }

    /**
     * Prunes at most {@code most} of the blocks before {@code block}, with their transactions, receipts and indexes. Block 0 stays, and so does
     * every block whose hash a call on a stored state can read.
     */
    public void forgetBlocksBefore(long block, int most) {
        long next = Math.max(1, oldestBlock(store));
        long end = Math.min(Math.min(block, oldestState(store) - BLOCK_HASHES), next + most);
        Writes writes = new Writes();
        for (; next < end && writes.all().size() < MAX_PRUNED_KEYS; next++) {
            BlockStore.remove(store, stored(store, next), writes);
        }
        if (!writes.isEmpty()) {
            store.write(writes.put(Table.META, OLDEST_BLOCK, Keys.of(next)), Durability.PROCESS);
        }
    }
}
