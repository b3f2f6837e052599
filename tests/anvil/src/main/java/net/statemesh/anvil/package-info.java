// SPDX-License-Identifier: Apache-2.0
/**
 * Runs Foundry's anvil as a reference EVM for differential tests and benchmarks. Start with {@code Anvil}, and see
 * {@code AnvilDifferentialTest} for its use.
 */
@NullMarked
package net.statemesh.anvil;

import org.jspecify.annotations.NullMarked;
