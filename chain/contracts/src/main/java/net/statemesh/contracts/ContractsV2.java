// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Version 2 of the system contracts. It is always installed over the storage and the balances of version 1. */
public final class ContractsV2 {
    public static final SystemContract STAKING = SystemContract.named("Staking", 2);
    public static final SystemContract TIME_TOWERS = SystemContract.named("TimeTowers", 2);

    /** Regions, zones and the admission of nodes. It is new in this version. */
    public static final SystemContract REGISTRY = SystemContract.named("Registry", 2);

    /** These cost about 12 million gas. */
    private static final int OPERATORS_PER_CALL = 500;

    private ContractsV2() {}

    /** A call from {@link SystemContracts#SYSTEM} without a value. */
    public record Call(Address to, Bytes input) {}

    /** The code to install. */
    public static List<SystemContract> contracts(boolean hasTowers) {
        return hasTowers ? List.of(STAKING, REGISTRY, TIME_TOWERS) : List.of(STAKING, REGISTRY);
    }

    /**
     * The calls that follow the installation, in the first block of an epoch and before any other call. They are part of the chain's history,
     * so their bytes must never change.
     *
     * @param firstFounderOwner acts as the registrar if the network has no governor
     * @param foundingOperators accounts that may register one tower without admission; only development networks have any
     */
    public static List<Call> migration(
            boolean hasTowers, Address firstFounderOwner, Collection<Address> foundingOperators) {
        List<Call> calls = new ArrayList<>();
        calls.add(new Call(STAKING.address(), StakeCalls.ABI.call("migrate")));
        List<Address> operators = foundingOperators.stream().sorted().toList();
        for (int from = 0; from == 0 || from < operators.size(); from += OPERATORS_PER_CALL) {
            List<Address> batch = operators.subList(from, Math.min(from + OPERATORS_PER_CALL, operators.size()));
            calls.add(new Call(REGISTRY.address(), RegistryCalls.ABI.call("migrate", firstFounderOwner, batch)));
        }
        if (hasTowers) {
            calls.add(new Call(TIME_TOWERS.address(), TowerCalls.ABI.call("migrate")));
        }
        return List.copyOf(calls);
    }
}
