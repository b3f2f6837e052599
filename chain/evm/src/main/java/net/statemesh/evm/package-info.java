// SPDX-License-Identifier: Apache-2.0
/**
 * An Ethereum Virtual Machine for the Cancun and Osaka rules. It executes transactions on a world state, without I/O,
 * clocks or threads. Start with {@link net.statemesh.evm.TransactionExecutor}; {@code docs/internals/evm.md} lists the
 * differences from Ethereum.
 *
 * <p>To execute a block, create a {@code Journal} over the world state and a {@code TransactionExecutor} over the
 * journal, call {@code execute} for each transaction, and commit the journal. None of these objects is thread-safe. A
 * {@code CodeCache} can be reused across blocks.
 *
 * <p>The gas cap per transaction (EIP-7825) is not adopted, because the evaluation of Time Towers may use a whole
 * block.
 */
@NullMarked
package net.statemesh.evm;

import org.jspecify.annotations.NullMarked;
