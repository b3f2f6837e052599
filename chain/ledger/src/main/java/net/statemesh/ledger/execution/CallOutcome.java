// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.execution;

import java.util.List;
import java.util.Optional;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Bytes;

/** The result of a system call. {@code halt} is empty on success. */
public record CallOutcome(Optional<HaltReason> halt, Bytes output, List<Log> logs, long gasLeft) {}
