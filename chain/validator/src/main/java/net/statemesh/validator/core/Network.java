// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.Collection;
import java.util.List;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Genesis;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.vdf.Discriminant;
import org.jspecify.annotations.Nullable;

/**
 * The genesis and rules of a chain.
 *
 * @param towers null for a chain without Time Towers
 * @param protocolVersion the version of the first epoch
 * @param migration the calls that set up the system contracts of version 2
 */
public record Network(
        String name,
        Genesis genesis,
        ChainRules rules,
        @Nullable Towers towers,
        int protocolVersion,
        List<SystemCall> migration,
        List<Recovery> recoveries) {
    public Network {
        migration = List.copyOf(migration);
        recoveries = List.copyOf(recoveries);
    }

    /** A network that began at protocol version 1 and has never lost its quorum. */
    public Network(String name, Genesis genesis, ChainRules rules, @Nullable Towers towers) {
        this(name, genesis, rules, towers, Protocol.V1, migration(towers != null, Address.ZERO, List.of()), List.of());
    }

    /** Returns the calls of {@link ContractsV2#migration} as system calls. */
    public static List<SystemCall> migration(
            boolean hasTowers, Address firstOwner, Collection<Address> foundingOperators) {
        return ContractsV2.migration(hasTowers, firstOwner, foundingOperators).stream()
                .map(call -> new SystemCall(call.to(), Word.ZERO, call.input()))
                .toList();
    }

    /** A network without Time Towers. */
    public Network(String name, Genesis genesis, ChainRules rules) {
        this(name, genesis, rules, null);
    }

    /**
     * The Time Tower parameters that nodes need. The contract holds the rest.
     *
     * @param rewardPerSlot the wei minted for all towers together
     */
    public record Towers(int slotSeconds, Word rewardPerSlot, Discriminant discriminant) {}
}
