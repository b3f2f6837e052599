// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.List;

/**
 * Version 3 of the system contracts, which adds application bonds and service attestations. It uses the storage of version 2 as it is.
 * Over version 1, it needs {@link ContractsV2#migration}.
 */
public final class ContractsV3 {
    public static final SystemContract TIME_TOWERS = SystemContract.named("TimeTowers", 3);
    public static final SystemContract REGISTRY = SystemContract.named("Registry", 3);

    /** Holds application bonds. It is new in this version. */
    public static final SystemContract BONDS = SystemContract.named("Bonds", 3);

    private ContractsV3() {}

    /** The code to install. */
    public static List<SystemContract> contracts(boolean hasTowers) {
        return hasTowers
                ? List.of(ContractsV2.STAKING, REGISTRY, BONDS, TIME_TOWERS)
                : List.of(ContractsV2.STAKING, REGISTRY, BONDS);
    }
}
