// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.execution;

import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.transaction.SenderChecks;

/** The components that execute all blocks of a chain. It is not thread-safe, because its code cache is not. */
public record Engine(long chainId, SenderChecks checks, Precompiles precompiles, CodeCache codes) {}
