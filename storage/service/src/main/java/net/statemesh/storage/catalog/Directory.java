// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whom the storage services of a zone turn to.
 *
 * @param next the voters after the change that is under way; the same where none is
 * @param founding whether voters without a log begin a catalog; otherwise they wait for a leader to send it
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

    /** Of a zone's first day, and of one whose nodes never change. */
    public static Directory ofFounders(List<Voter> voters, String controllerAddress) {
        return new Directory(voters, voters, true, controllerAddress);
    }

    /** Those before the change and after it. */
    public List<Voter> all() {
        return Stream.concat(voters.stream(), next.stream()).distinct().toList();
    }

    public Optional<Voter> find(String node) {
        return all().stream().filter(voter -> voter.node().equals(node)).findFirst();
    }
}
