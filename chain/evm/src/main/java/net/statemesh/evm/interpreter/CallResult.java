// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.List;
import java.util.Optional;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/**
 * The result of a transaction's outermost call.
 *
 * @param halt empty on success
 * @param output the return data or REVERT data; empty after other failures
 * @param refund the gas refund before its cap
 * @param created the new contract, after a successful creation
 */
public record CallResult(
        Optional<HaltReason> halt, Bytes output, long gasLeft, long refund, List<Log> logs, Optional<Address> created) {
    public boolean isSuccess() {
        return halt.isEmpty();
    }
}
