// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.Optional;
import java.util.Set;
import net.statemesh.evm.type.Address;

/**
 * A zone's latest statement of which nodes are in service.
 *
 * @param expirySlot the first slot that it does not cover, or zero if the zone has never attested
 * @param serving node keys
 */
public record Attestation(long expirySlot, Set<Address> serving) {
    /** The contract's lifetime of an attestation. */
    public static final int VALID_SLOTS = 60;

    public Attestation {
        serving = Set.copyOf(serving);
    }

    /** Explains why a proof of this node in this slot earns nothing, or returns empty if its service is attested. */
    public Optional<String> whyUnrewarded(Address nodeKey, long slot) {
        if (expirySlot == 0) {
            return Optional.of("the zone has not attested the service of any node yet");
        }
        if (slot >= expirySlot) {
            return Optional.of("the zone's attestation of service expired in slot " + expirySlot);
        }
        return serving.contains(nodeKey)
                ? Optional.empty()
                : Optional.of(
                        "the zone reports that its node is missing, is not ready, or lacks proven capacity or a bond; see 'statemesh node reputation'");
    }
}
