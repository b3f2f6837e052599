// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Emits the bytecode of one method and tracks an upper bound of its size. The local variables are the frame, its stack,
 * its memory, the stack pointer, the gas left and the return value, followed by limbs.
 */
final class MethodWriter {
    static final ClassDesc FRAME = ClassDesc.of("net.statemesh.evm.interpreter.Frame");
    static final ClassDesc MEMORY = ClassDesc.of("net.statemesh.evm.interpreter.Memory");
    static final ClassDesc LONGS = ConstantDescs.CD_long.arrayType();

    private static final int FRAME_SLOT = 0;
    private static final int STACK_SLOT = 1;
    private static final int MEMORY_SLOT = 2;
    private static final int SP_SLOT = 3;
    private static final int GAS_SLOT = 4;
    private static final int NEXT_SLOT = 6;
    private static final int FIRST_FREE_SLOT = 7;
    private static final int LIMBS = 4;

    private final CodeBuilder code;
    private int freeSlot = FIRST_FREE_SLOT;
    private int sizeBytes;

    MethodWriter(CodeBuilder code) {
        this.code = code;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    Label label() {
        return code.newLabel();
    }

    void bind(Label label) {
        code.labelBinding(label);
    }

    void branch(Opcode condition, Label target) {
        code.branch(condition, target);
        sizeBytes += 3;
    }

    /** Emits a one-byte instruction. */
    void plain(Opcode opcode) {
        code.with(OperatorInstruction.of(opcode));
        sizeBytes++;
    }

    void load(Limb limb) {
        if (limb.isConstant()) {
            constant(limb.value());
        } else {
            code.lload((int) limb.value());
            sizeBytes += limb.value() > 255 ? 4 : 2;
        }
    }

    void constant(long value) {
        code.loadConstant(value);
        sizeBytes += value == 0 || value == 1 ? 1 : 3;
    }

    void number(int value) {
        code.loadConstant(value);
        sizeBytes += 3;
    }

    /** Pops a long into a new local variable. */
    Limb keep() {
        int slot = freeSlot;
        freeSlot += 2;
        code.lstore(slot);
        sizeBytes += slot > 255 ? 4 : 2;
        return Limb.local(slot);
    }

    void frame() {
        code.aload(FRAME_SLOT);
        sizeBytes++;
    }

    void stack() {
        code.aload(STACK_SLOT);
        sizeBytes++;
    }

    void memory() {
        code.aload(MEMORY_SLOT);
        sizeBytes++;
    }

    void gas() {
        code.lload(GAS_SLOT);
        sizeBytes += 2;
    }

    void setGas() {
        code.lstore(GAS_SLOT);
        sizeBytes += 2;
    }

    void next() {
        code.iload(NEXT_SLOT);
        sizeBytes += 2;
    }

    void setNext() {
        code.istore(NEXT_SLOT);
        sizeBytes += 2;
    }

    /** Pushes a limb's index in the stack array. The place is relative to the method's entry. */
    void index(int place, int limb) {
        int offset = place * LIMBS + limb;
        code.iload(SP_SLOT);
        sizeBytes++;
        if (offset != 0) {
            number(offset);
            code.iadd();
            sizeBytes++;
        }
    }

    /** Moves the origin of places. */
    void moveStart(int items) {
        index(items, 0);
        code.istore(SP_SLOT);
        sizeBytes++;
    }

    Limb[] loadWord(int place) {
        Limb[] limbs = new Limb[LIMBS];
        for (int i = 0; i < LIMBS; i++) {
            stack();
            index(place, i);
            code.laload();
            sizeBytes++;
            limbs[i] = keep();
        }
        return limbs;
    }

    void storeWord(int place, Limb[] limbs) {
        for (int i = 0; i < LIMBS; i++) {
            stack();
            index(place, i);
            load(limbs[i]);
            code.lastore();
            sizeBytes++;
        }
    }

    void loadRegisters() {
        code.aload(FRAME_SLOT).getfield(FRAME, "sp", ConstantDescs.CD_int).istore(SP_SLOT);
        code.aload(FRAME_SLOT).getfield(FRAME, "gas", ConstantDescs.CD_long).lstore(GAS_SLOT);
        code.iconst_0().istore(NEXT_SLOT);
        sizeBytes += 14;
    }

    /** Saves the registers in the frame and returns {@link #next}. */
    void leave(int items) {
        frame();
        index(items, 0);
        code.putfield(FRAME, "sp", ConstantDescs.CD_int);
        frame();
        gas();
        code.putfield(FRAME, "gas", ConstantDescs.CD_long);
        next();
        code.ireturn();
        sizeBytes += 7;
    }

    void returnNumber(int value) {
        number(value);
        code.ireturn();
        sizeBytes++;
    }

    /** Calls a static method of the interpreter's package. */
    void call(String owner, String name, MethodTypeDesc type) {
        code.invokestatic(ClassDesc.of("net.statemesh.evm.interpreter." + owner), name, type);
        sizeBytes += 3;
    }

    void callMemory(String name, MethodTypeDesc type) {
        code.invokevirtual(MEMORY, name, type);
        sizeBytes += 3;
    }

    void widen() {
        code.i2l();
        sizeBytes++;
    }

    void jump(Label target) {
        code.goto_(target);
        sizeBytes += 3;
    }
}
