// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import java.util.List;
import java.util.Optional;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * The result of a valid transaction. A failed one still pays for its gas and uses its nonce.
 *
 * @param halt empty on success
 * @param gasUsed gas charged after refunds
 * @param output the return data or REVERT data
 * @param created the new contract, after a successful creation
 * @param gasPrice the effective price, in wei per gas
 */
public record TransactionResult(
        Address sender,
        Optional<HaltReason> halt,
        long gasUsed,
        Bytes output,
        List<Log> logs,
        Optional<Address> created,
        Word gasPrice) {
    public boolean isSuccess() {
        return halt.isEmpty();
    }
}
