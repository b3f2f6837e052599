// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** Turns a failed call into an RPC error with its revert reason. */
final class Reverts {
    private static final int ERROR = 0x08c379a0;
    private static final int PANIC = 0x4e487b71;
    private static final int SELECTOR_BYTES = 4;

    private static final Map<Long, String> PANICS = Map.of(
            0x00L, "generic panic",
            0x01L, "assert(false)",
            0x11L, "arithmetic underflow or overflow",
            0x12L, "division or modulo by zero",
            0x21L, "enum overflow",
            0x22L, "invalid encoded storage byte array accessed",
            0x31L, "out-of-bounds array access; popping on an empty array",
            0x32L, "out-of-bounds access of an array or bytesN",
            0x41L, "out of memory",
            0x51L, "uninitialized function");

    private Reverts() {}

    static RpcException of(TransactionResult result) {
        if (result.halt().filter(HaltReason.REVERTED::equals).isEmpty()) {
            return new RpcException(
                    RpcException.REFUSED,
                    result.halt().map(HaltReason::toString).orElse("execution failed"));
        }
        String reason = reason(result.output());
        return new RpcException(
                RpcException.REVERTED,
                reason.isEmpty() ? "execution reverted" : "execution reverted: " + reason,
                result.output().toString());
    }

    /**
     * Decodes Error(string) or Panic(uint256). Returns an empty string for any other output, such as a custom error.
     */
    static String reason(Bytes output) {
        byte[] bytes = output.shared();
        if (bytes.length < SELECTOR_BYTES + Word.BYTES) {
            return "";
        }
        int selector = (bytes[0] & 0xff) << 24 | (bytes[1] & 0xff) << 16 | (bytes[2] & 0xff) << 8 | (bytes[3] & 0xff);
        Word first = Word.read(bytes, SELECTOR_BYTES);
        if (selector == PANIC) {
            return first.fitsLong()
                    ? PANICS.getOrDefault(first.w0(), "unknown panic code: 0x" + Long.toHexString(first.w0()))
                    : "";
        }
        if (selector != ERROR || bytes.length < SELECTOR_BYTES + 2 * Word.BYTES) {
            return "";
        }
        Word length = Word.read(bytes, SELECTOR_BYTES + Word.BYTES);
        int start = SELECTOR_BYTES + 2 * Word.BYTES;
        boolean isWhole = length.fitsLong() && length.w0() <= bytes.length - start;
        return isWhole ? new String(bytes, start, (int) length.w0(), StandardCharsets.UTF_8) : "";
    }
}
