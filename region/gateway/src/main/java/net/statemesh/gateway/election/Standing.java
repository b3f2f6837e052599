// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.election;

import java.util.List;
import java.util.Optional;
import net.statemesh.machine.Ipv4Range;

/**
 * The result of the election, as one candidate sees it.
 *
 * @param followed the mesh address of the active gateway, if that is another machine
 * @param publishes whether this machine is the one that updates the registry
 * @param candidates the mesh addresses of all candidates
 * @param publicAddresses those of the candidates, starting with the active one
 */
public record Standing(
        boolean active,
        Optional<Ipv4Range> followed,
        boolean publishes,
        List<Ipv4Range> candidates,
        List<Ipv4Range> publicAddresses) {
    /** Returns the standing before any election. A gateway without a mesh is alone, and keeps it. */
    public static Standing initial(boolean alone) {
        return new Standing(alone, Optional.empty(), false, List.of(), List.of());
    }
}
