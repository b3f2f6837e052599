// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.type.Address;

/** The part of {@code node earnings} that is paid in the stablecoin. An implementation is a picocli mixin. */
public interface WorkloadEarnings {
    /** The same facts as a document and as a line. */
    record Report(ObjectNode document, String text) {}

    /**
     * Called once for each tower shown. It claims if the options say so. Unavailable earnings, as without billing, give
     * an empty result, or an exception if an option needs them.
     *
     * @param isCurrentZone whether the node is in the zone that the user's credentials are for
     */
    Optional<Report> of(ChainClient chain, Address payee, boolean isCurrentZone);

    /**
     * Like {@link #of}, for a zone that this machine has left, but a failure always throws.
     *
     * @param rpc a chain node that the user has named
     */
    default Optional<Report> afterLeaving(EarningsRecord left, Optional<String> rpc) {
        return Optional.empty();
    }
}
