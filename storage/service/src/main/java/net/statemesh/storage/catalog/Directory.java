// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses of a zone's voters and volume controller.
 *
 * @param next the voters after the current change; equal to {@code voters} if there is none
 * @param founding whether voters without a log create a catalog instead of waiting for a leader
 * @param generation changes when control machines replace a lost catalog with an empty one; 0 where nodes vote
 */
public record Directory(
        List<Voter> voters, List<Voter> next, boolean founding, String controllerAddress, long generation) {
    public Directory(List<Voter> voters, List<Voter> next, boolean founding, String controllerAddress) {
        this(voters, next, founding, controllerAddress, 0);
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
