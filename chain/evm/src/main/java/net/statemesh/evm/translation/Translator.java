// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import net.statemesh.evm.type.Bytes;

/**
 * Generates a JVM class from a program's hot basic blocks. The class has one method per entry point and a loop that
 * dispatches between them. Blocks beyond the size budget remain interpreted.
 */
public final class Translator {
    /** The bytecode budget per byte of EVM code. */
    private static final int BYTES_PER_BYTE = 100;

    private static final int MIN_BUDGET_BYTES = 8_000;
    private static final int MAX_BUDGET_BYTES = 256 << 10;
    /** Keeps the dispatch loop below 8000 bytes, the limit for JIT compilation. */
    private static final int MAX_METHODS = 400;
    /** The class file format allows 65,535. */
    private static final int MAX_CONSTANTS = 50_000;

    private static final ClassDesc SELF = ClassDesc.of("net.statemesh.evm.interpreter.Translated");
    private static final ClassDesc PARENT = ClassDesc.of("net.statemesh.evm.interpreter.TranslatedCode");
    private static final MethodTypeDesc BLOCK_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_int, MethodWriter.FRAME, MethodWriter.LONGS, MethodWriter.MEMORY);
    private static final MethodTypeDesc RUN_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_int, MethodWriter.FRAME, ConstantDescs.CD_int);

    private final Program program;
    private final Set<Integer> known = new HashSet<>();
    private final List<Integer> entries = new ArrayList<>();
    private final PriorityQueue<Integer> waiting;
    /** All hot blocks, hottest first. */
    private final PriorityQueue<Integer> hot;

    private final BitSet written = new BitSet();
    private int sizeBytes;

    /**
     * A class to define in the interpreter's package.
     *
     * @param blocks its entry points
     */
    public record Translation(Bytes classFile, List<Integer> blocks) {}

    private Translator(Program program) {
        this.program = program;
        Comparator<Integer> hottestFirst = Comparator.comparingInt(
                        (Integer entry) -> -program.runs(entry < 0 ? ~entry : entry))
                .thenComparing(Comparator.naturalOrder());
        waiting = new PriorityQueue<>(hottestFirst);
        hot = new PriorityQueue<>(hottestFirst);
        for (int block = 0; block < program.size(); block++) {
            if (program.isHot(block) && program.gas(block) > 0) {
                hot.add(block);
            }
        }
    }

    public static Translation translate(Program program) {
        Translator translator = new Translator(program);
        byte[] classFile = ClassFile.of().build(SELF, translator::write);
        List<Integer> blocks =
                translator.entries.stream().filter(entry -> entry >= 0).toList();
        return new Translation(Bytes.wrap(classFile), blocks);
    }

    private void want(int entry) {
        if (known.add(entry)) {
            waiting.add(entry);
        }
    }

    /** Returns whether an entry remains. Hot blocks that no method leads to, such as loops in cold code, come last. */
    private boolean findEntry() {
        while (waiting.isEmpty() && !hot.isEmpty()) {
            int block = hot.remove();
            if (!written.get(block)) {
                want(block);
            }
        }
        return !waiting.isEmpty();
    }

    private void write(ClassBuilder type) {
        type.withFlags(ClassFile.ACC_FINAL | ClassFile.ACC_SUPER).withSuperclass(PARENT);
        type.withMethodBody(
                ConstantDescs.INIT_NAME,
                ConstantDescs.MTD_void,
                0,
                code -> code.aload(0)
                        .invokespecial(PARENT, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void)
                        .return_());
        int budgetBytes = Math.clamp((long) BYTES_PER_BYTE * program.size(), MIN_BUDGET_BYTES, MAX_BUDGET_BYTES);
        while (findEntry()
                && sizeBytes < budgetBytes
                && entries.size() < MAX_METHODS
                && type.constantPool().size() < MAX_CONSTANTS) {
            int entry = waiting.remove();
            type.withMethodBody(name(entry), BLOCK_TYPE, ClassFile.ACC_STATIC, code -> writeBlock(entry, code));
            entries.add(entry);
        }
        type.withMethodBody("run", RUN_TYPE, 0, this::writeLoop);
    }

    private void writeBlock(int entry, CodeBuilder code) {
        sizeBytes += new TraceWriter(program, entry, code, this::want, written::set).write();
    }

    private static String name(int entry) {
        return entry < 0 ? "rest" + ~entry : "block" + entry;
    }

    /** Emits the dispatch loop, whose parameters are this, the frame and the first block. */
    private void writeLoop(CodeBuilder code) {
        Label next = code.newLabel();
        Label unknown = code.newLabel();
        List<SwitchCase> cases = entries.stream()
                .sorted()
                .map(entry -> SwitchCase.of(entry, code.newLabel()))
                .toList();
        code.aload(1).getfield(MethodWriter.FRAME, "stack", MethodWriter.LONGS).astore(3);
        code.aload(1)
                .getfield(MethodWriter.FRAME, "memory", MethodWriter.MEMORY)
                .astore(4);
        code.labelBinding(next).iload(2).lookupswitch(unknown, cases);
        for (SwitchCase each : cases) {
            code.labelBinding(each.target()).aload(1).aload(3).aload(4);
            code.invokestatic(SELF, name(each.caseValue()), BLOCK_TYPE)
                    .istore(2)
                    .goto_(next);
        }
        code.labelBinding(unknown).iload(2).ireturn();
    }
}
