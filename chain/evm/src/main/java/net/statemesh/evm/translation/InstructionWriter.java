// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import static java.lang.classfile.Opcode.IFEQ;
import static java.lang.classfile.Opcode.IFLT;
import static java.lang.classfile.Opcode.IFNE;
import static java.lang.classfile.Opcode.LCMP;

import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.type.Word;

/** Translates single instructions. Short ones are inlined, and the others call the interpreter's methods. */
final class InstructionWriter {
    private static final ClassDesc LONG = ConstantDescs.CD_long;
    private static final ClassDesc INT = ConstantDescs.CD_int;
    private static final String ON_STACK = "StackInstructions";
    private static final MethodTypeDesc ON_STACK_TYPE =
            MethodTypeDesc.of(LONG, MethodWriter.FRAME, INT, MethodWriter.LONGS, INT, LONG);
    private static final MethodTypeDesc HOT_TYPE =
            MethodTypeDesc.of(LONG, MethodWriter.FRAME, MethodWriter.LONGS, INT, LONG);
    private static final int WORD_BITS = 256;

    private final MethodWriter out;
    private final ItemStack stack;
    private final Label halted;
    private final WordArithmetic words;

    InstructionWriter(MethodWriter out, ItemStack stack, Label halted) {
        this.out = out;
        this.stack = stack;
        this.halted = halted;
        words = new WordArithmetic(out);
    }

    /** Returns false, and emits nothing, if the instruction is unsupported. */
    boolean write(Program program, int pc, int opcode) {
        if (opcode >= Opcode.PUSH0 && opcode <= Opcode.PUSH32) {
            push(program, pc, Opcode.operandBytes(opcode));
        } else if (opcode >= Opcode.DUP1 && opcode <= Opcode.DUP16) {
            stack.duplicate(opcode - Opcode.DUP1 + 1);
        } else if (opcode >= Opcode.SWAP1 && opcode <= Opcode.SWAP16) {
            stack.swap(opcode - Opcode.SWAP1 + 1);
        } else if (opcode == Opcode.POP) {
            stack.drop(1);
        } else if (opcode >= Opcode.LT && opcode <= Opcode.NOT) {
            compareOrCombine(opcode);
        } else if (opcode <= Opcode.CLZ) {
            return calculate(opcode);
        } else {
            return memoryOrState(pc, opcode);
        }
        return true;
    }

    private void push(Program program, int pc, int length) {
        Word value = program.operand(pc, length);
        stack.push(
                Limb.constant(value.w0()),
                Limb.constant(value.w1()),
                Limb.constant(value.w2()),
                Limb.constant(value.w3()));
    }

    private void compareOrCombine(int opcode) {
        Limb[] a = stack.pop();
        Limb[] result = switch (opcode) {
            case Opcode.ISZERO -> words.isZero(a);
            case Opcode.NOT -> words.not(a);
            case Opcode.LT -> words.isBelow(a, stack.pop());
            case Opcode.GT -> words.isBelow(stack.pop(), a);
            case Opcode.SLT -> words.isBelowSigned(a, stack.pop());
            case Opcode.SGT -> words.isBelowSigned(stack.pop(), a);
            case Opcode.EQ -> words.isEqual(a, stack.pop());
            case Opcode.AND -> words.and(a, stack.pop());
            case Opcode.OR -> words.or(a, stack.pop());
            default -> words.xor(a, stack.pop());
        };
        stack.push(result);
    }

    private boolean calculate(int opcode) {
        if (opcode == Opcode.STOP || !Opcode.isDefined(opcode)) {
            return false;
        }
        Limb[] a = stack.peek(0);
        if (opcode == Opcode.ADD || opcode == Opcode.SUB) {
            Limb[] b = stack.peek(1);
            stack.drop(2);
            stack.push(opcode == Opcode.ADD ? words.add(a, b) : words.subtract(a, b));
        } else if ((opcode == Opcode.SHL || opcode == Opcode.SHR)
                && WordArithmetic.isSmall(a)
                && a[0].isConstant()
                && Long.compareUnsigned(a[0].value(), WORD_BITS) < 0) {
            int bits = (int) a[0].value();
            Limb[] b = stack.peek(1);
            stack.drop(2);
            stack.push(opcode == Opcode.SHL ? words.shiftLeft(b, bits) : words.shiftRight(b, bits));
        } else if (opcode == Opcode.MUL && WordArithmetic.isSmall(a) && WordArithmetic.isSmall(stack.peek(1))) {
            Limb[] b = stack.peek(1);
            stack.drop(2);
            stack.push(words.multiplySmall(a[0], b[0]));
        } else {
            onStack(opcode, "calculate");
        }
        return true;
    }

    private boolean memoryOrState(int pc, int opcode) {
        switch (opcode) {
            case Opcode.PC -> stack.push(Limb.constant(pc), Limb.ZERO, Limb.ZERO, Limb.ZERO);
            case Opcode.GAS -> {
                out.gas();
                stack.push(out.keep(), Limb.ZERO, Limb.ZERO, Limb.ZERO);
            }
            case Opcode.MSIZE -> {
                out.memory();
                out.callMemory("size", MethodTypeDesc.of(INT));
                out.widen();
                stack.push(out.keep(), Limb.ZERO, Limb.ZERO, Limb.ZERO);
            }
            case Opcode.MLOAD -> load();
            case Opcode.MSTORE -> store();
            case Opcode.MSTORE8 -> {
                Limb[] offset = stack.pop();
                Limb[] value = stack.pop();
                reach(offset, 1);
                out.memory();
                out.load(offset[0]);
                out.load(value[0]);
                out.callMemory("storeByte", MethodTypeDesc.of(ConstantDescs.CD_void, LONG, LONG));
            }
            case Opcode.KECCAK256 -> {
                int taken = prepare(opcode);
                out.frame();
                finish("MemoryInstructions", "keccak", HOT_TYPE, opcode, taken);
            }
            case Opcode.SLOAD, Opcode.SSTORE -> {
                int taken = prepare(opcode);
                out.frame();
                finish("Storage", opcode == Opcode.SLOAD ? "load" : "store", HOT_TYPE, opcode, taken);
            }
            default -> {
                if (opcode > Opcode.LOG4 || !Opcode.isDefined(opcode)) {
                    return false;
                }
                onStack(opcode, "run");
            }
        }
        return true;
    }

    private void load() {
        Limb[] offset = stack.pop();
        reach(offset, Word.BYTES);
        Limb[] value = new Limb[Word.LIMBS];
        for (int i = 0; i < Word.LIMBS; i++) {
            out.memory();
            out.load(offset[0]);
            out.number(Word.BYTES - Long.BYTES * (i + 1));
            out.callMemory("limb", MethodTypeDesc.of(LONG, LONG, INT));
            value[i] = out.keep();
        }
        stack.push(value);
    }

    private void store() {
        Limb[] offset = stack.pop();
        Limb[] value = stack.pop();
        reach(offset, Word.BYTES);
        out.memory();
        out.load(offset[0]);
        for (int i = Word.LIMBS - 1; i >= 0; i--) {
            out.load(value[i]);
        }
        out.callMemory("store", MethodTypeDesc.of(ConstantDescs.CD_void, LONG, LONG, LONG, LONG, LONG));
    }

    /** Emits the memory expansion and its gas charge. */
    private void reach(Limb[] offset, int length) {
        out.memory();
        out.load(offset[0]);
        words.gather(offset[1], offset[2], offset[3]);
        out.number(length);
        out.gas();
        out.callMemory("reach", MethodTypeDesc.of(LONG, LONG, LONG, INT, LONG));
        pay();
    }

    private void onStack(int opcode, String method) {
        int taken = prepare(opcode);
        out.frame();
        out.number(opcode);
        finish(ON_STACK, method, ON_STACK_TYPE, opcode, taken);
    }

    private int prepare(int opcode) {
        int taken = Opcode.takes(opcode);
        stack.write(taken);
        return taken;
    }

    private void finish(String owner, String method, MethodTypeDesc type, int opcode, int taken) {
        out.stack();
        out.index(stack.top() - 1, 0);
        out.gas();
        out.call(owner, method, type);
        pay();
        stack.drop(taken);
        stack.forgetWritten();
        for (int i = 0; i < Opcode.leaves(opcode); i++) {
            stack.pushWritten();
        }
    }

    /** Pops the remaining gas from the JVM stack, and halts if it is negative. */
    private void pay() {
        out.setGas();
        out.gas();
        out.constant(0);
        out.plain(LCMP);
        out.branch(IFLT, halted);
    }

    /** Pushes a dynamic jump's target block on the JVM stack. */
    void findTarget(Limb[] target) {
        out.frame();
        words.gather(target[1], target[2], target[3]);
        out.load(target[0]);
        out.call("WordComparison", "jump", MethodTypeDesc.of(INT, MethodWriter.FRAME, LONG, LONG));
    }

    void branchIf(Limb[] condition, boolean isSet, Label target) {
        words.gather(condition);
        out.constant(0);
        out.plain(LCMP);
        out.branch(isSet ? IFNE : IFEQ, target);
    }
}
