// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;

/** The contracts of every genesis. This is version 1, whose bytecode never changes; {@link ContractsV2} replaces it at the same addresses. */
public final class SystemContracts {
    /** The caller of functions that only the node may call. */
    public static final Address SYSTEM = Address.ofHex("0xfffffffffffffffffffffffffffffffffffffffe");

    /** Validators and stakes; also the coinbase of every block. */
    public static final SystemContract STAKING = SystemContract.named("Staking", 1);

    /** Money for everybody; on networks where it is worth nothing. */
    public static final SystemContract FAUCET = SystemContract.named("Faucet", 1);

    /** Towers of operators, and the node sets of zones. */
    public static final SystemContract TIME_TOWERS = SystemContract.named("TimeTowers", 1);

    private SystemContracts() {}
}
