// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.execution;

import java.util.List;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;

/**
 * The result of executing a plan.
 *
 * @param calls the outcomes of the system calls
 * @param transactions the included ones, preceded from Osaka on by one for each system call with logs
 * @param skipped transactions that were invalid in this state
 * @param taken how many of the plan's transactions were included or skipped; the rest belong in the next block
 */
public record ExecutedBlock(
        Header header,
        Word hash,
        List<CallOutcome> calls,
        List<SignedTransaction> transactions,
        List<Receipt> receipts,
        List<Skipped> skipped,
        int taken) {
    public record Skipped(SignedTransaction transaction, Rejection why) {}
}
