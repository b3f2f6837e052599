// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import net.statemesh.validator.event.Signer;
import org.jspecify.annotations.Nullable;

/**
 * How a node takes part in the consensus.
 *
 * @param signer null for a node that does not validate
 * @param hasConfiguredPeers whether the operator has named other nodes, which may know more than the store does
 * @param supportedVersion the newest protocol version that the node signals and applies, at most {@link Protocol#LATEST}
 */
public record Participation(
        @Nullable Signer signer, SigningLog log, Pace pace, boolean hasConfiguredPeers, int supportedVersion) {}
