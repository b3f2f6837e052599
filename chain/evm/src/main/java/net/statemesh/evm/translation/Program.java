// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;

/** Code to translate, as the interpreter has analysed it. A block goes by its number: the place of its first instruction after a JUMPDEST. */
public final class Program {
    private static final int ITEMS_MASK = 0xffff;
    /** No stack has more. */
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
     * Code whose arrays nobody changes from now on.
     *
     * @param bytes the code and zeros after it
     * @param size bytes of the code itself
     * @param jumpDestinations one bit for each byte
     * @param charges for each block: gas, then 16 bits of items needed, then 16 bits of items added at most
     * @param runs how often each block has run
     * @param hotRuns blocks with fewer runs are left alone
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

    /** The operand of a push. */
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

    /** Blocks that no stack can satisfy always fail, which is not worth translating. */
    boolean isHot(int block) {
        return block < size && runs[block] >= hotRuns && need(block) <= MAX_ITEMS && growth(block) <= MAX_ITEMS;
    }

    /** How many blocks are hot; where every block counts as hot, how many bytes. */
    public int countHot() {
        int hot = 0;
        for (int block = 0; block < size; block++) {
            hot += runs[block] >= hotRuns ? 1 : 0;
        }
        return hot;
    }
}
