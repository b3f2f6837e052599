// SPDX-License-Identifier: Apache-2.0
/** Compares the speed of the EVM with that of anvil. */
@NullMarked
package net.statemesh.bench.evm;

import org.jspecify.annotations.NullMarked;
