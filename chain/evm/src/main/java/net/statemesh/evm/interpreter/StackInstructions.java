// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

/**
 * Runs instructions that translated code does not inline. Operands and results are on the frame's stack, with the top
 * item at index {@code t}. Methods return the gas left, which is negative if the frame must halt. Translated code
 * checks the stack bounds and charges the static gas.
 */
final class StackInstructions {
    private StackInstructions() {}

    static long run(Frame f, int opcode, long[] s, int t, long gas) {
        switch (opcode) {
            case Opcode.ADDRESS,
                    Opcode.ORIGIN,
                    Opcode.CALLER,
                    Opcode.CALLVALUE,
                    Opcode.CALLDATASIZE,
                    Opcode.CODESIZE,
                    Opcode.GASPRICE,
                    Opcode.RETURNDATASIZE,
                    Opcode.SELFBALANCE -> Environment.ofCall(f, opcode, s, t + 4);
            case Opcode.COINBASE,
                    Opcode.TIMESTAMP,
                    Opcode.NUMBER,
                    Opcode.PREVRANDAO,
                    Opcode.GASLIMIT,
                    Opcode.CHAINID,
                    Opcode.BASEFEE,
                    Opcode.BLOBBASEFEE -> Environment.ofBlock(f, opcode, s, t + 4);
            case Opcode.CALLDATALOAD -> Environment.callDataLoad(f, s, t);
            case Opcode.BLOCKHASH -> Environment.blockHash(f, s, t);
            case Opcode.BLOBHASH -> Environment.blobHash(f, s, t);
            case Opcode.TLOAD -> Storage.loadTransient(f, s, t);
            default -> {
                return runForGas(f, opcode, s, t, gas);
            }
        }
        return gas;
    }

    private static long runForGas(Frame f, int opcode, long[] s, int t, long gas) {
        return switch (opcode) {
            case Opcode.BALANCE, Opcode.EXTCODESIZE, Opcode.EXTCODEHASH -> OtherAccounts.look(f, opcode, s, t, gas);
            case Opcode.EXTCODECOPY -> OtherAccounts.copyCode(f, s, t, gas);
            case Opcode.CALLDATACOPY, Opcode.CODECOPY, Opcode.RETURNDATACOPY, Opcode.MCOPY ->
                MemoryInstructions.copy(f, opcode, s, t, gas);
            case Opcode.TSTORE -> Storage.storeTransient(f, s, t) ? gas : -1;
            case Opcode.LOG0, Opcode.LOG1, Opcode.LOG2, Opcode.LOG3, Opcode.LOG4 ->
                Environment.log(f, opcode - Opcode.LOG0, s, t, gas);
            default -> throw new IllegalArgumentException(Opcode.name(opcode));
        };
    }

    static long calculate(Frame f, int opcode, long[] s, int t, long gas) {
        Division division = f.machine.division();
        switch (opcode) {
            case Opcode.MUL -> Arithmetic.multiply(s, t);
            case Opcode.DIV -> division.divide(s, t);
            case Opcode.SDIV -> division.divideSigned(s, t);
            case Opcode.MOD -> division.remainder(s, t);
            case Opcode.SMOD -> division.remainderSigned(s, t);
            case Opcode.ADDMOD -> division.addModulo(s, t);
            case Opcode.MULMOD -> division.multiplyModulo(s, t);
            case Opcode.SIGNEXTEND -> Bitwise.signExtend(s, t);
            case Opcode.BYTE -> Bitwise.selectByte(s, t);
            case Opcode.SHL -> Bitwise.shiftLeft(s, t);
            case Opcode.SHR -> Bitwise.shiftRight(s, t);
            case Opcode.SAR -> Bitwise.shiftRightSigned(s, t);
            case Opcode.CLZ -> Bitwise.countLeadingZeros(s, t);
            default -> {
                long left = gas - GasSchedule.EXPONENT_BYTE * ((Arithmetic.bitLength(s, t - 4) + 7) >>> 3);
                if (left >= 0) {
                    Arithmetic.exponentiate(s, t, f.machine.scratch());
                }
                return left;
            }
        }
        return gas;
    }
}
