// SPDX-License-Identifier: Apache-2.0
/**
 * An Ethereum Virtual Machine for the Cancun and Osaka rules. It executes transactions on a world state, without I/O,
 * clocks or threads. Start with {@link net.statemesh.evm.TransactionExecutor}; {@code docs/internals/evm.md} explains
 * the design.
 */
@NullMarked
package net.statemesh.evm;

import org.jspecify.annotations.NullMarked;
