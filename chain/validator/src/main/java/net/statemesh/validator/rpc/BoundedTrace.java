// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.function.BooleanSupplier;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.type.Bytes;
import org.jspecify.annotations.Nullable;

/** Aborts a trace that would exceed the response limit, because a contract can make its trace arbitrarily large. */
final class BoundedTrace implements Tracer {
    static final long MAX_BYTES = 64L << 20;

    private static final int STEP_BYTES = 128;
    private static final int CALL_BYTES = 512;
    private static final int STACK_ITEM_BYTES = 32;

    /** Thrown through the EVM to abort the execution. */
    static final class TooLargeException extends RuntimeException {
        TooLargeException() {
            super("the trace has more than " + MAX_BYTES
                    + " bytes; callTracer, disableStack and limit make smaller ones");
        }
    }

    /** The estimated size of all traces in one response. */
    static final class Size {
        private long bytes;

        private void add(long more) {
            bytes += more;
            if (bytes > MAX_BYTES) {
                throw new TooLargeException();
            }
        }
    }

    private final Tracer tracer;
    private final Size size;
    private final Kept kept;
    private final BooleanSupplier isFull;

    /** What a tracer records for each instruction. */
    enum Kept {
        NOTHING,
        STACK,
        STACK_AND_MEMORY
    }

    /** {@code isFull} reports whether the tracer has stopped recording instructions. */
    BoundedTrace(Tracer tracer, Size size, Kept kept, BooleanSupplier isFull) {
        this.tracer = tracer;
        this.size = size;
        this.kept = kept;
        this.isFull = isFull;
    }

    @Override
    public boolean wantsSteps() {
        return tracer.wantsSteps();
    }

    @Override
    public void step(Step step) {
        if (kept != Kept.NOTHING && !isFull.getAsBoolean()) {
            size.add(STEP_BYTES
                    + (long) STACK_ITEM_BYTES * step.stackSize()
                    + (kept == Kept.STACK_AND_MEMORY ? step.memory().size() : 0));
        }
        tracer.step(step);
    }

    @Override
    public void enter(Call call, long callerGas) {
        size.add(CALL_BYTES + (long) call.input().size());
        tracer.enter(call, callerGas);
    }

    @Override
    public void exit(Bytes output, long gasUsed, @Nullable HaltReason halt) {
        size.add(output.size());
        tracer.exit(output, gasUsed, halt);
    }
}
