// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Genesis;
import net.statemesh.vdf.Discriminant;
import org.jspecify.annotations.Nullable;

/**
 * A chain: what it begins with, and what it goes by.
 *
 * @param towers null for a chain that began without Time Towers
 */
public record Network(
        String name,
        Genesis genesis,
        ChainRules rules,
        @Nullable Towers towers) {
    /** One without Time Towers. */
    public Network(String name, Genesis genesis, ChainRules rules) {
        this(name, genesis, rules, null);
    }

    /**
     * What nodes know of Time Towers; the rest is the contract's.
     *
     * @param rewardPerSlot wei that are minted for all towers together
     */
    public record Towers(int slotSeconds, Word rewardPerSlot, Discriminant discriminant) {}
}
