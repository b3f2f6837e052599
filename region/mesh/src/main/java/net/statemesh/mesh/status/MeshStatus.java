// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.status;

import java.util.List;
import java.util.Optional;
import net.statemesh.machine.Ipv4Range;

/**
 * The state of the mesh on one machine. Its fields are those of {@code statemesh mesh status -o json}.
 *
 * @param connected whether the machine has a grant, and is a control machine or has a path to one
 * @param rotationPending whether the machine waits for the zone to grant its newest key
 * @param publicEndpoints where the control machines see this machine
 * @param problems sentences that say what is wrong
 */
public record MeshStatus(
        String name,
        String address,
        boolean connected,
        String implementation,
        String publicKey,
        boolean rotationPending,
        long membershipVersion,
        List<String> publicEndpoints,
        List<String> problems,
        List<PeerStatus> peers) {

    /** Finds a peer by its name, its mesh address or the address of one of its pods. */
    public Optional<PeerStatus> peer(String nameOrAddress) {
        Optional<Ipv4Range> wanted = Ipv4Range.parse(nameOrAddress);
        return peers.stream()
                .filter(peer -> peer.name().equals(nameOrAddress)
                        || peer.address().equals(nameOrAddress)
                        || Ipv4Range.parse(peer.podRange())
                                .flatMap(pods -> wanted.filter(pods::contains))
                                .isPresent())
                .findFirst();
    }
}
