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
 */
public record Directory(List<Voter> voters, List<Voter> next, boolean founding, String controllerAddress) {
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
