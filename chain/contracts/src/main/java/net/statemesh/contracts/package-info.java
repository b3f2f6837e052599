// SPDX-License-Identifier: Apache-2.0
/**
 * The system contracts for staking, Time Towers, the registry and the faucet: their addresses, their checked-in bytecode, and the encoding of
 * calls to them. Start with the Solidity sources in {@code src/main/solidity}.
 */
@NullMarked
package net.statemesh.contracts;

import org.jspecify.annotations.NullMarked;
