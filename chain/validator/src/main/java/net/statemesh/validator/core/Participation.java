// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import net.statemesh.validator.event.Signer;
import org.jspecify.annotations.Nullable;

/**
 * How a node takes part in the consensus.
 *
 * @param keys none for a node that does not validate, and two while a validator changes its signer; the first elected one signs
 * @param hasConfiguredPeers whether the operator has named other nodes, which may know more than the store does
 * @param supportedVersion the newest protocol version that the node signals and applies, at most {@link Protocol#LATEST}
 */
public record Participation(List<Key> keys, Pace pace, boolean hasConfiguredPeers, int supportedVersion) {
    /** A signer with its slashing-protection record. */
    public record Key(Signer signer, SigningLog log) {}

    public Participation {
        keys = List.copyOf(keys);
    }

    /** A node with one key, or with none if the signer is null. */
    public Participation(
            @Nullable Signer signer, SigningLog log, Pace pace, boolean hasConfiguredPeers, int supportedVersion) {
        this(signer == null ? List.of() : List.of(new Key(signer, log)), pace, hasConfiguredPeers, supportedVersion);
    }
}
