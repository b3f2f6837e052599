// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;

/** The contracts that a network has from genesis on. */
public final class SystemContracts {
    /** The caller of functions that only the node may call. */
    public static final Address SYSTEM = Address.ofHex("0xfffffffffffffffffffffffffffffffffffffffe");

    /** Validators and stakes; also the coinbase of every block. */
    public static final SystemContract STAKING = SystemContract.named("Staking");

    /** Money for everybody; on networks where it is worth nothing. */
    public static final SystemContract FAUCET = SystemContract.named("Faucet");

    /** Towers of operators, and the node sets of zones. */
    public static final SystemContract TIME_TOWERS = SystemContract.named("TimeTowers");

    private SystemContracts() {}
}
