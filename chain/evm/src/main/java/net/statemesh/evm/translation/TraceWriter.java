// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import static java.lang.classfile.Opcode.IFLT;
import static java.lang.classfile.Opcode.IF_ICMPGT;
import static java.lang.classfile.Opcode.LCMP;
import static java.lang.classfile.Opcode.LSUB;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import net.statemesh.evm.interpreter.Opcode;

/**
 * Translates one trace into a method. A trace is a basic block and its statically known successors, and follows the
 * more frequent side of each branch. Every block first checks gas and stack; if that fails, it returns to the
 * interpreter unexecuted.
 */
final class TraceWriter {
    /** The JVM does not compile methods beyond 8000 bytes. */
    private static final int MAX_METHOD_BYTES = 6_000;
    /** The bytecode reserved for writing back one item. */
    private static final int BYTES_PER_ITEM = 48;

    private static final int BYTES_TO_RETURN = 24;
    /** After this many instructions, a trace adds no more blocks. */
    private static final int MAX_TRACE_INSTRUCTIONS = 60;
    /** More unwritten items are flushed before a block, so that side exits stay short. */
    private static final int MAX_UNWRITTEN_ITEMS = 8;

    private final Program program;
    private final IntConsumer wanted;
    private final IntConsumer begun;
    private final MethodWriter out;
    private final ItemStack stack;
    private final InstructionWriter instructions;
    private final List<SideExit> exits = new ArrayList<>();
    private final Set<Integer> seen = new HashSet<>();
    private final Label start;
    private final Label halted;
    private final int entry;
    /** The stack depth already checked, relative to the trace's start. */
    private int knownNeed;

    private int knownGrowth;
    /** The bytecode reserved for side exits. */
    private int exitBytes;

    private int written;
    private int pc;

    /** An exit from the trace, which writes back its items and returns the next block. */
    private record SideExit(Label label, List<ItemStack.Unwritten> unwritten, int top) {}

    /**
     * Creates a writer.
     *
     * @param entry a block, or {@code ~pc} for the rest of a block that is already paid for
     * @param wanted receives the entries that this method can lead to
     * @param begun receives the blocks that this method contains
     */
    TraceWriter(Program program, int entry, CodeBuilder code, IntConsumer wanted, IntConsumer begun) {
        this.begun = begun;
        this.program = program;
        this.entry = entry;
        this.wanted = wanted;
        out = new MethodWriter(code);
        stack = new ItemStack(out);
        start = out.label();
        halted = out.label();
        instructions = new InstructionWriter(out, stack, halted);
    }

    /** Writes the method and returns an upper bound of its size. */
    int write() {
        out.loadRegisters();
        out.bind(start);
        if (entry < 0) {
            pc = ~entry;
        } else {
            begin(entry);
        }
        boolean isOpen = true;
        while (isOpen) {
            isOpen = step();
            written++;
        }
        for (SideExit exit : exits) {
            out.bind(exit.label);
            exit.unwritten.forEach(
                    each -> out.storeWord(each.place(), each.item().limbs()));
            out.leave(exit.top);
        }
        out.bind(halted);
        out.returnNumber(Handover.HALTED);
        return out.sizeBytes();
    }

    /** Translates one instruction and returns whether the trace continues. */
    private boolean step() {
        if (written > 0 && out.sizeBytes() + exitBytes + bytesToLeave() > MAX_METHOD_BYTES) {
            wanted.accept(~pc);
            return leave(~pc);
        }
        int opcode = program.opcode(pc);
        return switch (opcode) {
            case Opcode.JUMPDEST -> continueWith(pc + 1);
            case Opcode.JUMP -> jump();
            case Opcode.JUMPI -> jumpIf();
            case Opcode.SSTORE, Opcode.GAS -> {
                instructions.write(program, pc, opcode);
                yield continueWith(pc + 1);
            }
            case Opcode.CALL,
                    Opcode.CALLCODE,
                    Opcode.DELEGATECALL,
                    Opcode.STATICCALL,
                    Opcode.CREATE,
                    Opcode.CREATE2 -> {
                want(pc + 1);
                yield leave(~pc);
            }
            default -> {
                if (!instructions.write(program, pc, opcode)) {
                    yield leave(~pc);
                }
                // a truncated operand must not move pc past the end
                pc = Math.min(pc + 1 + Opcode.operandBytes(opcode), program.size());
                yield true;
            }
        };
    }

    private int bytesToLeave() {
        return BYTES_TO_RETURN + BYTES_PER_ITEM * stack.unwritten().size();
    }

    private void want(int block) {
        if (program.isHot(block)) {
            wanted.accept(block);
        }
    }

    /** Emits a return after writing back all items. */
    private boolean leave(int next) {
        out.number(next);
        out.setNext();
        return leave();
    }

    private boolean leave() {
        wantReturnAddresses();
        stack.write(Program.MAX_ITEMS);
        out.leave(stack.top());
        return false;
    }

    /** Requests constants on the stack that are jump destinations, because they are probably return addresses. */
    private void wantReturnAddresses() {
        for (ItemStack.Unwritten each : stack.unwritten()) {
            Limb[] limbs = each.item().limbs();
            Limb low = limbs[0];
            if (WordArithmetic.isSmall(limbs) && low.isConstant() && program.isJumpDestination(low.value())) {
                want((int) low.value() + 1);
            }
        }
    }

    /** Loops back to the entry, appends a hot block, or leaves the trace. */
    private boolean continueWith(int block) {
        if (block == entry) {
            stack.write(Program.MAX_ITEMS);
            out.moveStart(stack.top());
            out.jump(start);
            return false;
        }
        if (written >= MAX_TRACE_INSTRUCTIONS || !program.isHot(block) || !seen.add(block)) {
            want(block);
            return leave(block);
        }
        begin(block);
        return true;
    }

    /** Emits a block's gas and stack checks. */
    private void begin(int block) {
        int need = program.need(block) - stack.top();
        int growth = program.growth(block) + stack.top();
        int gas = program.gas(block);
        boolean needsCheck = gas > 0 || need > knownNeed || growth > knownGrowth;
        if (needsCheck) {
            shortenExits();
            Label refused = exit(block | Handover.REFUSED);
            if (need > knownNeed) {
                out.index(-need, 0);
                out.branch(IFLT, refused);
                knownNeed = need;
            }
            if (growth > knownGrowth) {
                out.index(growth, 0);
                out.number(Program.MAX_ITEMS * 4);
                out.branch(IF_ICMPGT, refused);
                knownGrowth = growth;
            }
            out.gas();
            out.constant(gas);
            out.plain(LCMP);
            out.branch(IFLT, refused);
            out.gas();
            out.constant(gas);
            out.plain(LSUB);
            out.setGas();
        }
        pc = block;
        begun.accept(block);
    }

    private void shortenExits() {
        if (stack.unwritten().size() > MAX_UNWRITTEN_ITEMS) {
            stack.write(Program.MAX_ITEMS);
        }
    }

    /** Returns the label of a side exit. Consecutive exits with the same stack share their code. */
    private Label exit(int next) {
        out.number(next);
        out.setNext();
        SideExit last = exits.isEmpty() ? null : exits.getLast();
        List<ItemStack.Unwritten> unwritten = stack.unwritten();
        if (last != null && last.top == stack.top() && last.unwritten.equals(unwritten)) {
            return last.label;
        }
        SideExit exit = new SideExit(out.label(), unwritten, stack.top());
        exits.add(exit);
        exitBytes += bytesToLeave();
        wantReturnAddresses();
        return exit.label;
    }

    private boolean jump() {
        Limb[] target = stack.pop();
        Limb low = target[0];
        if (WordArithmetic.isSmall(target) && low.isConstant()) {
            return program.isJumpDestination(low.value())
                    ? continueWith((int) low.value() + 1)
                    : leave(Handover.INVALID_JUMP);
        }
        instructions.findTarget(target);
        out.setNext();
        return leave();
    }

    private boolean jumpIf() {
        Limb[] target = stack.peek(0);
        Limb low = target[0];
        if (!WordArithmetic.isSmall(target) || !low.isConstant()) {
            want(pc + 1);
            return leave(~pc);
        }
        stack.drop(1);
        Limb[] condition = stack.pop();
        boolean isValid = program.isJumpDestination(low.value());
        int taken = isValid ? (int) low.value() + 1 : Handover.INVALID_JUMP;
        int next = pc + 1;
        boolean goesOnTaken = isValid && program.runs(taken) > program.runs(next);
        shortenExits();
        int aside = goesOnTaken ? next : taken;
        if (aside != Handover.INVALID_JUMP) {
            want(aside);
        }
        Label exit = exit(aside);
        instructions.branchIf(condition, !goesOnTaken, exit);
        return continueWith(goesOnTaken ? taken : next);
    }
}
