// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

/** The special return values of translated code. */
public final class Handover {
    /**
     * ORed into the number of a block that lacks gas or stack. The flag stops the dispatch loop, and the interpreter
     * then reports the reason.
     */
    public static final int REFUSED = 1 << 30;

    /** The frame ran out of gas, or halted for the reason recorded in it. */
    public static final int HALTED = Integer.MIN_VALUE;

    public static final int INVALID_JUMP = Integer.MIN_VALUE + 1;

    private Handover() {}
}
