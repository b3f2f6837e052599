// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.Arrays;
import net.statemesh.evm.translation.Program;
import net.statemesh.evm.type.Fork;
import org.jspecify.annotations.Nullable;

/**
 * Analyzed bytecode, split into basic blocks so that gas and stack are checked once per block. A block begins at a
 * JUMPDEST, and after each instruction that can branch or observe the remaining gas: JUMPI, GAS, SSTORE, calls and
 * creations. A block's <em>charge</em> packs its static gas, the stack items that it needs and its maximum stack growth
 * into one long.
 *
 * <p>Only the executing thread uses the counters; the translator thread gets a copy of
 * {@link #runs}.
 */
final class Code {
    /** Zero padding, so that a truncated operand reads as zeros and the end reads as STOP. */
    static final int PADDING_BYTES = 40;

    private static final int GAS_SHIFT = 32;
    private static final int NEED_SHIFT = 16;
    private static final int STACK_MASK = 0xffff;

    final byte[] bytes;

    final int size;
    /** The analysis and translation are valid only for this fork. */
    final Fork fork;
    /** One bit per code byte, set at valid jump destinations. */
    final long[] jumpDestinations;
    /**
     * The charges by block. The first block is at index 0. A block that begins with a JUMPDEST at pc, or follows
     * another instruction at pc, is at pc + 1.
     */
    final long[] charges;
    /** How often the interpreter has entered each block, indexed like {@link #charges}. */
    final int[] runs;
    /** Gas spent in the interpreter, which triggers a translation at {@link #translateAtGas}. */
    long interpretedGas;

    long translateAtGas = Long.MAX_VALUE;
    /** The footprint that the cache last counted. */
    long countedBytes;

    /** Published by the translator thread. */
    volatile @Nullable TranslatedCode translated;

    Code(byte[] code, Fork fork) {
        this.fork = fork;
        size = code.length;
        bytes = Arrays.copyOf(code, size + PADDING_BYTES);
        jumpDestinations = new long[size / Long.SIZE + 1];
        charges = new long[size + 2];
        runs = new int[size + 2];
        analyse();
    }

    /** Estimates the memory use. */
    long footprintBytes() {
        TranslatedCode known = translated;
        return (Long.BYTES + Integer.BYTES + 2L) * size + 300 + (known == null ? 0 : known.footprintBytes);
    }

    /** Translates the hot blocks, unless no more are hot than last time. It can run concurrently with execution. */
    void translate(int[] runs, int hotRuns) {
        TranslatedCode known = translated;
        Program program = new Program(bytes, size, jumpDestinations, charges, runs, hotRuns, fork);
        if (known == null || program.countHot() > known.hotBlocks) {
            translated = TranslatedCode.of(program, charges);
        }
    }

    boolean isJumpDestination(long target) {
        return Long.compareUnsigned(target, size) < 0 && (jumpDestinations[(int) (target >>> 6)] >>> target & 1) != 0;
    }

    boolean isJumpDestination(long[] s, int at) {
        return (s[at + 1] | s[at + 2] | s[at + 3]) == 0 && isJumpDestination(s[at]);
    }

    static long gas(long charge) {
        return charge >>> GAS_SHIFT;
    }

    /** Returns whether the block would underflow or overflow a stack of this many longs. */
    static boolean lacksStack(long charge, int stackLongs) {
        int need = (int) (charge >>> NEED_SHIFT) & STACK_MASK;
        int growth = (int) charge & STACK_MASK;
        return stackLongs < need << 2 || stackLongs + (growth << 2) > Frame.STACK_LONGS;
    }

    static boolean underflows(long charge, int stackLongs) {
        return stackLongs < ((int) (charge >>> NEED_SHIFT) & STACK_MASK) << 2;
    }

    private void analyse() {
        Block block = new Block(0);
        boolean isUnreachable = false;
        int pc = 0;
        while (pc < size) {
            int opcode = Opcode.in(fork, bytes[pc] & 0xff);
            if (opcode == Opcode.JUMPDEST) {
                jumpDestinations[pc >>> 6] |= 1L << pc;
                if (!isUnreachable) {
                    charges[block.chargedAt] = block.charge();
                }
                block = new Block(pc + 1);
                isUnreachable = false;
            }
            if (!isUnreachable) {
                block.add(opcode);
                if (endsBlock(opcode)) {
                    charges[block.chargedAt] = block.charge();
                    block = new Block(pc + 1);
                    isUnreachable = endsFrame(opcode);
                }
            }
            pc += 1 + Opcode.operandBytes(opcode);
        }
        if (!isUnreachable && block.chargedAt < charges.length) {
            charges[block.chargedAt] = block.charge();
        }
    }

    private static boolean endsFrame(int opcode) {
        return switch (opcode) {
            case Opcode.STOP, Opcode.JUMP, Opcode.RETURN, Opcode.REVERT, Opcode.INVALID, Opcode.SELFDESTRUCT -> true;
            default -> !Opcode.isDefined(opcode);
        };
    }

    private static boolean endsBlock(int opcode) {
        return switch (opcode) {
            case Opcode.JUMPI,
                    Opcode.GAS,
                    Opcode.SSTORE,
                    Opcode.CALL,
                    Opcode.CALLCODE,
                    Opcode.DELEGATECALL,
                    Opcode.STATICCALL,
                    Opcode.CREATE,
                    Opcode.CREATE2 -> true;
            default -> endsFrame(opcode);
        };
    }

    /** Accumulates the charge of one basic block. */
    private static final class Block {
        final int chargedAt;
        private long gas;
        private int depth;
        private int need;
        private int growth;

        Block(int chargedAt) {
            this.chargedAt = chargedAt;
        }

        void add(int opcode) {
            gas += Opcode.staticGas(opcode);
            need = Math.max(need, Opcode.takes(opcode) - depth);
            depth += Opcode.leaves(opcode) - Opcode.takes(opcode);
            growth = Math.max(growth, depth);
        }

        long charge() {
            return gas << GAS_SHIFT | (long) Math.min(need, STACK_MASK) << NEED_SHIFT | Math.min(growth, STACK_MASK);
        }
    }
}
