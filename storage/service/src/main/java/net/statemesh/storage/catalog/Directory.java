// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.storage.wire.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of a zone's voters and volume controller.
 *
 * @param next the voters after the current change; equal to {@code voters} if there is none
 * @param founding whether voters without a log create a catalog instead of waiting for a leader
 * @param generation changes when control machines replace a lost catalog with an empty one; 0 where nodes vote
 * @param nodeAddresses the mesh address of each enrolled node; null in a zone without grants, or from an earlier release
 * @param hasUnvouchedNodes whether some of those nodes are unvouched, so that placement must wait for their tiers
 */
public record Directory(
        List<Voter> voters,
        List<Voter> next,
        boolean founding,
        String controllerAddress,
        long generation,
        @Nullable Map<String, String> nodeAddresses,
        boolean hasUnvouchedNodes) {
    public Directory(
            List<Voter> voters,
            List<Voter> next,
            boolean founding,
            String controllerAddress,
            long generation,
            @Nullable Map<String, String> nodeAddresses) {
        this(voters, next, founding, controllerAddress, generation, nodeAddresses, false);
    }

    public Directory(
            List<Voter> voters, List<Voter> next, boolean founding, String controllerAddress, long generation) {
        this(voters, next, founding, controllerAddress, generation, null);
    }

    public Directory(List<Voter> voters, List<Voter> next, boolean founding, String controllerAddress) {
        this(voters, next, founding, controllerAddress, 0);
    }

    public Directory withNodeAddresses(@Nullable Map<String, String> addresses) {
        return withNodes(addresses, hasUnvouchedNodes);
    }

    public Directory withNodes(@Nullable Map<String, String> addresses, boolean someAreUnvouched) {
        return new Directory(voters, next, founding, controllerAddress, generation, addresses, someAreUnvouched);
    }

    /** A node's certificate counts only at the address of its current grant, which the mesh authenticates. */
    public boolean admits(String peer, InetAddress address) {
        return nodeAddresses == null
                || peer.equals(Credentials.CONTROLLER)
                || Voter.isOnControlMachine(peer)
                || address.getHostAddress().equals(nodeAddresses.get(peer));
    }

    /** Returns whether control machines keep the catalog. */
    public boolean hasTrustedVoters() {
        return generation != 0;
    }

    /** Returns the directory of a new zone, or of one with fixed nodes. */
    public static Directory ofFounders(List<Voter> voters, String controllerAddress) {
        return new Directory(voters, voters, true, controllerAddress);
    }

    public List<Voter> all() {
        return Stream.concat(voters.stream(), next.stream()).distinct().toList();
    }

    public Optional<Voter> find(String node) {
        return all().stream().filter(voter -> voter.node().equals(node)).findFirst();
    }
}
