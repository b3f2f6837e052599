// SPDX-License-Identifier: Apache-2.0
/**
 * The system contracts for staking, Time Towers, the registry and the faucet: their addresses, their checked-in
 * bytecode, and the encoding of calls to them. Start with the Solidity sources in {@code src/main/solidity}.
 *
 * <p>The contracts have no constructors, so the node needs to know no storage layout, and their bytecode has no
 * metadata, so comments do not change the genesis. A later version keeps the slots of version 1, and puts new state
 * into a hashed namespace. Slashed funds are burned, because a treasury would need an owner who profits from
 * convictions.
 *
 * <p>headlong reads the compiler's ABI files, so Java repeats no function signature. Its types stay inside this module.
 */
@NullMarked
package net.statemesh.contracts;

import org.jspecify.annotations.NullMarked;
