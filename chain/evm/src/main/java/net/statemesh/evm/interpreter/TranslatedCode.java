// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.lang.invoke.MethodHandles;
import net.statemesh.evm.translation.Program;
import net.statemesh.evm.translation.Translator;
import org.jspecify.annotations.Nullable;

/** A contract's hot basic blocks as JVM bytecode. {@link Translator} generates the subclass. */
abstract class TranslatedCode {
    /**
     * The charge that marks a translated block. It needs more stack than exists, so it always fails the interpreter's
     * check.
     */
    static final long ENTRY = 0xffff_ffffL;

    /** The JVM's approximate memory use per byte of class file. */
    private static final int KEPT_PER_BYTE = 3;

    long[] charges = {};
    int hotBlocks;
    long footprintBytes;

    /**
     * Runs from the given block. Returns the next block, {@code ~pc} to resume within a block that is already paid for,
     * or a {@link net.statemesh.evm.translation.Handover} code.
     */
    abstract int run(Frame f, int block);

    /** Returns null if no block can be translated. */
    static @Nullable TranslatedCode of(Program program, long[] charges) {
        Translator.Translation translation = Translator.translate(program);
        if (translation.blocks().isEmpty()) {
            return null;
        }
        TranslatedCode code;
        try {
            code = (TranslatedCode) MethodHandles.lookup()
                    .defineHiddenClass(translation.classFile().shared(), true)
                    .lookupClass()
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot instantiate the translated class", e);
        }
        code.charges = charges.clone();
        for (int block : translation.blocks()) {
            code.charges[block] = ENTRY;
        }
        code.hotBlocks = program.countHot();
        code.footprintBytes =
                (long) KEPT_PER_BYTE * translation.classFile().size() + (long) Long.BYTES * code.charges.length;
        return code;
    }
}
