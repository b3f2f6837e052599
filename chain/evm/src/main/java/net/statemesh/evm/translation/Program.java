// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;

/**
 * Analyzed code to translate. A basic block is identified by the offset of its first instruction, not counting a
 * leading JUMPDEST.
 */
public final class Program {
    private static final int ITEMS_MASK = 0xffff;
    static final int MAX_ITEMS = 1024;

    private final byte[] bytes;
    private final int size;
    private final long[] jumpDestinations;
    private final long[] charges;
    private final int[] runs;
    private final int hotRuns;
    private final Fork fork;

    /** Code under the Cancun rules. */
    public Program(byte[] bytes, int size, long[] jumpDestinations, long[] charges, int[] runs, int hotRuns) {
        this(bytes, size, jumpDestinations, charges, runs, hotRuns, Fork.CANCUN);
    }

    /**
     * Wraps the arrays, which must not change afterwards.
     *
     * @param bytes the code with zero padding
     * @param size the length without padding
     * @param jumpDestinations one bit per byte
     * @param charges per block: gas, 16 bits of required items, and 16 bits of maximum growth
     * @param runs how often each block has run
     * @param hotRuns blocks with fewer runs are not translated
     */
    public Program(
            byte[] bytes, int size, long[] jumpDestinations, long[] charges, int[] runs, int hotRuns, Fork fork) {
        this.fork = fork;
        this.bytes = bytes;
        this.size = size;
        this.jumpDestinations = jumpDestinations;
        this.charges = charges;
        this.runs = runs;
        this.hotRuns = hotRuns;
    }

    int size() {
        return size;
    }

    int runs(int block) {
        return runs[block];
    }

    Word operand(int pc, int length) {
        byte[] word = new byte[Word.BYTES];
        System.arraycopy(bytes, pc + 1, word, Word.BYTES - length, length);
        return Word.read(word, 0);
    }

    int opcode(int pc) {
        return Opcode.in(fork, bytes[pc] & 0xff);
    }

    boolean isJumpDestination(long pc) {
        return Long.compareUnsigned(pc, size) < 0 && (jumpDestinations[(int) (pc >>> 6)] >>> pc & 1) != 0;
    }

    int gas(int block) {
        return (int) (charges[block] >>> 32);
    }

    int need(int block) {
        return (int) (charges[block] >>> 16) & ITEMS_MASK;
    }

    int growth(int block) {
        return (int) charges[block] & ITEMS_MASK;
    }

    /** Excludes blocks whose stack check always fails. */
    boolean isHot(int block) {
        return block < size && runs[block] >= hotRuns && need(block) <= MAX_ITEMS && growth(block) <= MAX_ITEMS;
    }

    /** Counts the hot blocks, or all bytes if the threshold is zero. */
    public int countHot() {
        int hot = 0;
        for (int block = 0; block < size; block++) {
            hot += runs[block] >= hotRuns ? 1 : 0;
        }
        return hot;
    }
}
