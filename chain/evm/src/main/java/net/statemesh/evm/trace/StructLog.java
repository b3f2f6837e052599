// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trace;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * The state before one instruction and its cost, as in EIP-3155 and {@code debug_traceTransaction}.
 *
 * @param opcode 0 to 255
 * @param gasCost includes the gas passed to a call
 * @param depth 1 for the outermost call
 * @param stack top item last
 * @param memory empty unless requested
 * @param storage the slots that this call has accessed so far; set only at SLOAD and SSTORE
 */
public record StructLog(
        int pc,
        int opcode,
        long gas,
        long gasCost,
        int depth,
        List<Word> stack,
        Optional<Bytes> memory,
        Map<Word, Word> storage,
        long refund) {}
