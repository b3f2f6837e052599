// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import java.nio.ByteBuffer;
import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.type.Bytes;

/**
 * Generates the warm-up contract, which executes every instruction, the arithmetic ones also with long operands, and
 * takes both sides of branches. An input of 1 to 7 bytes selects how it terminates. With any other input it loops.
 */
final class TrainingCode {
    private static final int CAPACITY_BYTES = 1 << 13;
    private static final int LOOPS = 6;
    private static final int INNER_GAS = 3_000;
    private static final int[] TERMINATORS = {
        Opcode.STOP, Opcode.RETURN, Opcode.REVERT, Opcode.INVALID, Opcode.SELFDESTRUCT, Opcode.JUMP, Opcode.SSTORE
    };
    private static final int[] CALLS = {Opcode.CALL, Opcode.CALLCODE, Opcode.DELEGATECALL, Opcode.STATICCALL};

    private final ByteBuffer code = ByteBuffer.allocate(CAPACITY_BYTES);

    private TrainingCode() {}

    static Bytes write() {
        TrainingCode training = new TrainingCode();
        training.terminators();
        training.loop();
        byte[] written = new byte[training.code.position()];
        training.code.flip().get(written);
        return Bytes.wrap(written);
    }

    private void terminators() {
        for (int i = 0; i < TERMINATORS.length; i++) {
            add(Opcode.CALLDATASIZE, Opcode.PUSH1, i + 1, Opcode.EQ, Opcode.ISZERO);
            int branch = jumpForward(Opcode.JUMPI);
            add(Opcode.PUSH1, 3, Opcode.PUSH1, 32, TERMINATORS[i], Opcode.STOP);
            bindJump(branch);
        }
    }

    /** Emits the main loop, whose counter stays on the stack. */
    private void loop() {
        add(Opcode.PUSH1, LOOPS);
        int start = code.position();
        add(Opcode.JUMPDEST);
        for (int opcode = 0; opcode <= Opcode.LOG4; opcode++) {
            if (isSimple(opcode)) {
                for (int form = 0; form < 3; form++) {
                    operands(opcode, form);
                    add(opcode);
                    drop(Opcode.leaves(opcode));
                }
            }
        }
        stackInstructions();
        calls();
        // a branch that is taken in every second iteration, then a computed jump
        add(Opcode.DUP1, Opcode.PUSH1, 1, Opcode.AND);
        int branch = jumpForward(Opcode.JUMPI);
        add(
                Opcode.PC,
                Opcode.PUSH1,
                8,
                Opcode.ADD,
                Opcode.DUP1,
                Opcode.JUMP,
                Opcode.STOP,
                Opcode.STOP,
                Opcode.JUMPDEST);
        drop(1);
        bindJump(branch);
        add(Opcode.PUSH1, 1, Opcode.SWAP1, Opcode.SUB, Opcode.DUP1);
        add(Opcode.PUSH2, start >>> Byte.SIZE, start, Opcode.JUMPI, Opcode.STOP);
    }

    private static boolean isSimple(int opcode) {
        boolean isFlow = opcode == Opcode.STOP || opcode == Opcode.JUMP || opcode == Opcode.JUMPI;
        return !isFlow && (opcode < Opcode.PUSH0 || opcode >= Opcode.LOG0) && Opcode.isDefined(opcode);
    }

    /** Pushes small operands. For arithmetic, form 1 mixes small and long operands, and form 2 uses only long ones. */
    private void operands(int opcode, int form) {
        boolean areSmall = opcode >= Opcode.KECCAK256 && opcode != Opcode.BLOCKHASH;
        for (int i = 0; i < Opcode.takes(opcode); i++) {
            if (opcode == Opcode.RETURNDATACOPY) {
                // nothing has been returned yet
                add(Opcode.PUSH0);
            } else if (areSmall || form == 0 || (form == 1 && i == 0)) {
                add(Opcode.PUSH1, 5 * form + i);
            } else {
                // (2^256 - 1) / (3 + i)
                add(Opcode.PUSH1, 3 + i, Opcode.PUSH0, Opcode.NOT, Opcode.DIV);
            }
        }
    }

    private void stackInstructions() {
        for (int length = 0; length <= 32; length++) {
            add(Opcode.PUSH0 + length);
            for (int i = 0; i < length; i++) {
                add(length);
            }
        }
        for (int i = 0; i < 16; i++) {
            add(Opcode.DUP1 + i, Opcode.SWAP1 + i);
        }
        drop(33 + 16);
    }

    /** Emits calls to the contract itself for each selectable termination. SELFDESTRUCT runs out of gas there. */
    private void calls() {
        for (int opcode : CALLS) {
            for (int length = 1; length <= TERMINATORS.length; length++) {
                add(Opcode.PUSH1, 32, Opcode.PUSH0, Opcode.PUSH1, length, Opcode.PUSH0);
                if (opcode == Opcode.CALL || opcode == Opcode.CALLCODE) {
                    add(Opcode.PUSH0);
                }
                add(Opcode.ADDRESS, Opcode.PUSH2, INNER_GAS >>> Byte.SIZE, INNER_GAS, opcode);
                drop(1);
            }
        }
        // init code of zeros creates an account without code; its address is the salt for another
        add(Opcode.PUSH1, 1, Opcode.MSIZE, Opcode.PUSH0, Opcode.CREATE);
        add(Opcode.DUP1, Opcode.PUSH1, 1, Opcode.MSIZE, Opcode.PUSH0, Opcode.CREATE2);
        drop(2);
    }

    private void drop(int count) {
        for (int i = 0; i < count; i++) {
            add(Opcode.POP);
        }
    }

    private int jumpForward(int opcode) {
        add(Opcode.PUSH2, 0, 0, opcode);
        return code.position() - 3;
    }

    private void bindJump(int operandAt) {
        code.putShort(operandAt, (short) code.position());
        add(Opcode.JUMPDEST);
    }

    private void add(int... values) {
        for (int value : values) {
            code.put((byte) value);
        }
    }
}
