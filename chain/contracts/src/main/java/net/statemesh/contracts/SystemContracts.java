// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;

/**
 * The contracts of a genesis, in which the faucet and the towers are optional. This is version 1, whose bytecode never
 * changes; {@link ContractsV2} replaces all but the faucet at the same addresses.
 */
public final class SystemContracts {
    /** The caller of functions that only the node may call. */
    public static final Address SYSTEM = Address.ofHex("0xfffffffffffffffffffffffffffffffffffffffe");

    /** Manages validators and stakes, and is every block's coinbase. */
    public static final SystemContract STAKING = SystemContract.named("Staking", 1);

    /** Dispenses coins on test networks. */
    public static final SystemContract FAUCET = SystemContract.named("Faucet", 1);

    /** Tracks Time Towers and elects each zone's node set. */
    public static final SystemContract TIME_TOWERS = SystemContract.named("TimeTowers", 1);

    private SystemContracts() {}
}
