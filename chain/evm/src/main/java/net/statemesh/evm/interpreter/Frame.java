// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.Arrays;
import net.statemesh.evm.state.AccountState;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * The execution state of one call. A machine reuses one frame for each call depth. It is not thread-safe. The input can
 * alias the caller's memory, which is unchanged while the caller is suspended.
 */
final class Frame {
    static final int MAX_STACK_ITEMS = 1024;
    static final int STACK_LONGS = MAX_STACK_ITEMS * Word.LIMBS;
    static final byte[] NO_BYTES = {};

    private static final Code NO_CODE = new Code(NO_BYTES, Fork.CANCUN);

    final Machine machine;
    final int depth;
    /** Four limbs per item, least significant first. */
    final long[] stack = new long[STACK_LONGS];

    final Memory memory = new Memory();

    CallKind kind = CallKind.CALL;
    Code code = NO_CODE;
    /**
     * {@link Code#charges}, with {@link TranslatedCode#ENTRY} at translated blocks. All are zero when instructions are
     * traced.
     */
    long[] charges = NO_CODE.charges;

    @Nullable
    TranslatedCode translated;

    AccountState self;
    Address caller = Address.ZERO;
    Word value = Word.ZERO;
    byte[] input = NO_BYTES;
    int inputStart;
    int inputEnd;
    boolean isStatic;
    /** The journal snapshot from before the call. */
    int snapshot;

    int logCount;

    long gasGiven;

    /** The offset of the last executed instruction, initially -1. */
    int pc;
    /** The stack size, in longs. */
    int sp;

    long gas;
    /** The gas left when the interpreter last resumed. */
    long meteredFrom;

    long refund;
    byte[] returnData = NO_BYTES;

    byte[] output = NO_BYTES;

    @Nullable
    HaltReason halt;

    /** The memory offset for the running inner call's output. */
    int resultOffset;

    int resultLength;

    Frame(Machine machine, int depth, AccountState placeholder) {
        this.machine = machine;
        this.depth = depth;
        self = placeholder;
    }

    /** Resets the frame for a new call. The input and code are set separately. */
    void begin(CallKind kind, AccountState self, Address caller, Word value, long gas, boolean isStatic) {
        this.kind = kind;
        this.self = self;
        this.caller = caller;
        this.value = value;
        this.gas = gas;
        gasGiven = gas;
        this.isStatic = isStatic;
        snapshot = machine.journal().snapshot();
        logCount = machine.logCount();
        memory.clear();
        pc = -1;
        sp = 0;
        refund = 0;
        returnData = NO_BYTES;
        output = NO_BYTES;
        halt = null;
    }

    void setInput(byte[] bytes, int start, int end) {
        input = bytes;
        inputStart = start;
        inputEnd = end;
    }

    Bytes inputBytes() {
        return Bytes.wrap(Arrays.copyOfRange(input, inputStart, inputEnd));
    }

    void setCode(Code code, boolean isTraced) {
        this.code = code;
        translated = isTraced ? null : code.translated;
        charges = isTraced ? new long[code.charges.length] : translated == null ? code.charges : translated.charges;
    }

    /** Saves the interpreter's registers in the frame, and counts the interpreted gas. */
    void suspend(int pc, int sp, long gas) {
        code.interpretedGas += meteredFrom - gas;
        this.pc = pc;
        this.sp = sp;
        this.gas = gas;
    }

    void push(Word word) {
        word.store(stack, sp);
        sp += Word.LIMBS;
    }

    Exit done(long gasLeft) {
        gas = gasLeft;
        return Exit.DONE;
    }

    Exit reverted(long gasLeft) {
        gas = gasLeft;
        halt = HaltReason.REVERTED;
        return Exit.REVERTED;
    }

    /** Records why an instruction failed, and returns the negative gas value that signals failure. */
    long refuse(HaltReason reason) {
        halt = reason;
        return -1;
    }

    /** Halts with the reason given to {@link #refuse}, or else with out of gas. */
    Exit halted() {
        if (halt == null) {
            halt = HaltReason.OUT_OF_GAS;
        }
        gas = 0;
        return Exit.HALTED;
    }

    /** Handles a failed block check: the block is either translated, or lacks gas or stack. */
    Exit stopped(long gasLeft, long charge, int lastPc, int stackLongs) {
        if (charge == TranslatedCode.ENTRY) {
            suspend(lastPc, stackLongs, gasLeft);
            return Exit.TRANSLATED;
        }
        if (gasLeft >= 0) {
            halt = Code.underflows(charge, stackLongs) ? HaltReason.STACK_UNDERFLOW : HaltReason.STACK_OVERFLOW;
        }
        return halted();
    }

    Exit halted(HaltReason reason) {
        halt = reason;
        return halted();
    }
}
