// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.evm;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.statemesh.anvil.Anvil;
import net.statemesh.anvil.UnsignedTransactions;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.ThreadCost;
import net.statemesh.evm.Training;
import net.statemesh.evm.TransactionExecutor;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.interpreter.TranslationRule;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Searches for contracts that are dear to translate or, once translated, to run: patterns of instructions that loop until their gas is spent,
 * changed as long as that makes them dearer. What a translation costs is set against the gas that a contract must have spent before it.
 */
public final class DearContracts implements Benchmark {
    private static final long SEED = Long.getLong("seed", 20_261_224);
    private static final int CLIMBS = 12;
    private static final int STEPS = 12;
    private static final int CODE_BYTES = 6_000;
    private static final int FIRST_ITEMS = 40;
    private static final int LONGEST_PATTERN = 12;
    private static final long GAS = 3_000_000;
    private static final int RECOVERIES = 10_000;
    private static final int ECRECOVER_GAS = 3_000;
    private static final long CACHE_BYTES = 1 << 26;
    private static final Address CONTRACT = Address.ofHex("0x3000000000000000000000000000000000000003");
    /** All that neither end the frame nor leave it. */
    private static final int[] INSTRUCTIONS = java.util.stream.IntStream.rangeClosed(1, Opcode.LOG4)
            .filter(opcode -> Opcode.isDefined(opcode)
                    && opcode != Opcode.JUMP
                    && (opcode < Opcode.PUSH1 || opcode > Opcode.PUSH32))
            .toArray();

    private long translationNanos;

    private record Cost(double translationNanosPerGas, double runNanosPerGas, double metaspacePerByte) {}

    @Override
    public String name() {
        return "evm-dear";
    }

    @Override
    public void run(Figures out) throws Exception {
        Training.run();
        search(SEED + 1); // what this process compiles of the machine itself is not the first contract's doing
        double[] worst = search(SEED);
        out.figure("evm-dear-translation", worst[0], "ns/gas");
        out.figure("evm-dear-run", worst[1], "ns/gas");
        out.figure("evm-dear-metaspace", worst[2], "bytes/byte");
        double yardstick = ecrecoverNanosPerGas();
        out.figure("evm-dear-ecrecover", yardstick, "ns/gas");
        out.figure("evm-dear-run-to-ecrecover-ratio", worst[1] / yardstick, "x");
    }

    /** The highest of each of a {@link Cost}'s figures. */
    private double[] search(long seed) throws Exception {
        Random random = new Random(seed);
        double[] worst = new double[3];
        for (int climb = 0; climb < CLIMBS; climb++) {
            int[] pattern = random.ints(1 + random.nextInt(LONGEST_PATTERN), 0, INSTRUCTIONS.length)
                    .toArray();
            double dearest = 0;
            for (int step = 0; step < STEPS; step++) {
                int[] mutant = pattern.clone();
                mutant[random.nextInt(mutant.length)] = random.nextInt(INSTRUCTIONS.length);
                Cost cost = cost(write(mutant));
                double judged = climb % 2 == 0 ? cost.translationNanosPerGas : cost.runNanosPerGas;
                if (judged >= dearest) {
                    dearest = judged;
                    pattern = mutant;
                }
                worst[0] = Math.max(worst[0], cost.translationNanosPerGas);
                worst[1] = Math.max(worst[1], cost.runNanosPerGas);
                worst[2] = Math.max(worst[2], cost.metaspacePerByte);
            }
        }
        return worst;
    }

    /** What Ethereum's own prices let a gas cost on this machine. */
    private static double ecrecoverNanosPerGas() {
        SignatureRecovery recovery = SignatureRecovery.fastest();
        SigningKey key = SigningKey.of(Word.ONE);
        long nanos = 0;
        for (int i = 1; i <= RECOVERIES; i++) {
            Word hash = Keccak256.hash(Word.of(i).toBytes());
            SigningKey.Signature signature = key.sign(hash);
            long start = ThreadCost.cpuNanos();
            if (recovery.recover(hash, signature.yParity(), signature.r(), signature.s())
                    .isEmpty()) {
                throw new IllegalStateException("no key made a signature of " + key.address());
            }
            nanos += ThreadCost.cpuNanos() - start;
        }
        return (double) nanos / RECOVERIES / ECRECOVER_GAS;
    }

    /** The pattern again and again, over some items, in a loop. */
    private static Bytes write(int[] pattern) {
        byte[] code = new byte[CODE_BYTES];
        Arrays.fill(code, (byte) Opcode.JUMPDEST);
        Arrays.fill(code, 0, FIRST_ITEMS, (byte) Opcode.MSIZE);
        code[CODE_BYTES - 3] = (byte) Opcode.PUSH1;
        code[CODE_BYTES - 2] = FIRST_ITEMS;
        code[CODE_BYTES - 1] = (byte) Opcode.JUMP;
        int at = FIRST_ITEMS + 1;
        for (int i = 0; at < CODE_BYTES - 8; i++) {
            int opcode = INSTRUCTIONS[pattern[i % pattern.length]];
            if (opcode == Opcode.JUMPI) {
                // taken or not, it leads to the next instruction
                code[at++] = (byte) Opcode.PUSH2;
                code[at++] = (byte) ((at + 2) >>> Byte.SIZE);
                code[at] = (byte) (at + 2);
                at++;
                code[at++] = (byte) opcode;
                opcode = Opcode.JUMPDEST;
            }
            code[at++] = (byte) opcode;
            // as many items after the instruction as before it
            for (int missing = Opcode.takes(opcode) - Opcode.leaves(opcode);
                    missing > 0 && at < CODE_BYTES - 8;
                    missing--) {
                code[at++] = (byte) Opcode.DUP16;
            }
            if (Opcode.leaves(opcode) > Opcode.takes(opcode)) {
                code[at++] = (byte) Opcode.POP;
            }
        }
        return Bytes.wrap(code);
    }

    private Cost cost(Bytes code) throws Exception {
        InMemoryWorldState world = new InMemoryWorldState();
        Word codeHash = Keccak256.hash(code.shared());
        world.putCode(codeHash, code);
        world.putAccount(CONTRACT, new Account(1, Word.ZERO, codeHash));
        world.putAccount(Anvil.SENDER, new Account(0, Anvil.SENDER_BALANCE, Keccak256.EMPTY));
        translationNanos = 0;
        long metaspaceBefore = metaspaceBytes();
        CodeCache codes = new CodeCache(CACHE_BYTES, this::translate, TranslationRule.AT_ONCE);
        BlockContext block =
                new BlockContext(1, 1, Anvil.SENDER, 1L << 40, Word.ONE, Word.ONE, Word.ONE, Anvil.CHAIN_ID, Word::of);
        TransactionExecutor executor = new TransactionExecutor(
                new Journal(world), block, UnsignedTransactions.checks(), EthereumPrecompiles.cancun(), codes, null);
        long best = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            long start = ThreadCost.cpuNanos() - translationNanos;
            executor.execute(UnsignedTransactions.of(i, CONTRACT, Word.ZERO, Bytes.EMPTY, GAS, 1));
            best = Math.min(best, ThreadCost.cpuNanos() - start - translationNanos);
        }
        double paidBefore = (double) TranslationRule.WHEN_HOT.gasPerByte() * code.size();
        return new Cost(
                translationNanos / paidBefore,
                (double) best / GAS,
                (double) (metaspaceBytes() - metaspaceBefore) / code.size());
    }

    private void translate(Runnable work) {
        long start = ThreadCost.cpuNanos();
        work.run();
        translationNanos += ThreadCost.cpuNanos() - start;
    }

    private static long metaspaceBytes() {
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans();
        return pools.stream()
                .filter(pool -> pool.getName().equals("Metaspace"))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }
}
