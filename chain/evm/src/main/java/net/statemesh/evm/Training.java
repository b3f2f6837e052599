// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import java.util.Optional;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * Warms up the JIT compiler by executing every instruction. If JIT-compiled code meets an instruction for the first
 * time, the JVM deoptimizes it and the node runs three times slower for seconds. Training pays that cost once, instead
 * of repeatedly under load.
 */
public final class Training {
    private static final int BLOCKS = 150;
    private static final int TRANSACTIONS_PER_BLOCK = 10;
    private static final long GAS = 10_000_000;
    private static final long CODE_CACHE_BYTES = 1 << 20;
    private static final Address SENDER = Address.ofHex("0x1000000000000000000000000000000000000001");
    private static final Address CONTRACT = Address.ofHex("0x2000000000000000000000000000000000000002");
    private static final SenderChecks CHECKS = new SenderChecks(1, false, (hash, yParity, r, s) -> Optional.of(SENDER));

    private Training() {}

    /** Runs the warm-up on a temporary state. Call it once; it takes a few seconds. */
    public static void run() {
        run(BLOCKS, null);
    }

    static void run(int blocks, @Nullable Tracer tracer) {
        InMemoryWorldState world = new InMemoryWorldState();
        Bytes code = TrainingCode.write();
        Word codeHash = Keccak256.hash(code.shared());
        world.putCode(codeHash, code);
        world.putAccount(CONTRACT, new Account(1, Word.ZERO, codeHash));
        world.putAccount(SENDER, new Account(0, Word.of(1L << 62), Keccak256.EMPTY));
        CodeCache codes = new CodeCache(CODE_CACHE_BYTES);
        Precompiles precompiles = EthereumPrecompiles.cancun();
        long nonce = 0;
        for (int number = 1; number <= blocks; number++) {
            BlockContext block = new BlockContext(
                    number, number, SENDER, 1L << 40, Word.ONE, Word.ONE, Word.ONE, 1, Word::of, Fork.OSAKA);
            Journal journal = new Journal(world);
            TransactionExecutor executor = new TransactionExecutor(journal, block, CHECKS, precompiles, codes, tracer);
            for (int i = 0; i < TRANSACTIONS_PER_BLOCK; i++) {
                execute(
                        executor,
                        Transaction.unsigned(
                                1, nonce++, Word.of(2), GAS, Optional.of(CONTRACT), Word.ZERO, Bytes.EMPTY));
            }
            journal.commit();
            world.root();
        }
    }

    private static void execute(TransactionExecutor executor, Transaction transaction) {
        try {
            executor.execute(transaction);
        } catch (InvalidTransactionException e) {
            throw new IllegalStateException("a warm-up transaction is invalid", e);
        }
    }
}
