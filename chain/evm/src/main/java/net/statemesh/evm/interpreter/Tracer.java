// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * Observes a running transaction, synchronously on the executing thread. Calls of {@link #enter} and {@link #exit}
 * nest, and an exception aborts the execution.
 */
public interface Tracer {
    /** The start of a call. Precompiles and self-destructs also count as calls. */
    record Call(CallKind kind, Address from, Address to, Word value, Bytes input, long gas, int depth) {}

    /**
     * The machine state before one instruction. It is valid only during {@link #step}. The instruction is not checked
     * yet, so operands may be missing or unaffordable.
     */
    interface Step {
        int pc();

        /** The opcode, 0 to 255. */
        int opcode();

        /** Returns the gas left before this instruction. */
        long gas();

        /** Returns 0 for the outermost call. */
        int depth();

        /** Returns the account whose storage the code uses. */
        Address address();

        int stackSize();

        /** Returns a stack item; 0 is the top. */
        Word stackItem(int fromTop);

        Bytes memory();

        /** Returns the latest inner call's output. */
        Bytes returnData();

        /** Returns the refund so far, which decreases when a cleared slot is rewritten. */
        long refund();
    }

    /** Returns whether to call {@link #step} for every instruction, which is slow. */
    boolean wantsSteps();

    void step(Step step);

    /**
     * Called when a call starts, except beyond the depth limit or for a creation without the funds or nonce.
     * {@code callerGas} is the gas that the caller retains, or 0 for the outermost call.
     */
    void enter(Call call, long callerGas);

    /** Called when the innermost call finishes. {@code halt} is null on success. */
    void exit(Bytes output, long gasUsed, @Nullable HaltReason halt);
}
